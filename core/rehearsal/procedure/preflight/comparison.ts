/**
 * The shell function `preflight`, which compares a host with the runbook and changes nothing. It must pass in every state
 * that an incident or a procedure leaves, because it is pasted again in each new shell. The facts have the names that
 * `backup rehearse --set` takes.
 */
import type { ClusterProfile } from "../../../contract/rehearsal.ts";
import { sh } from "./script.ts";

const REPORT = sh`
# Compares this host with the runbook.
found() { printf '%-12s %s: %s\n' "$1" "$2" "$3"; }
differs() {
  if accepted "$1"; then found accepted "$1" "$2"; return; fi
  found DIFFERS "$1" "$2"; WRONG+=" $1"; shift 2
  while [ $# != 0 ]; do FIXES+=" --set $(printf %q "$1")"; shift; done
}
compare() {
  if [ "$2" = "$3" ]; then found same "$1" "\${2:-none}"
  elif [[ $2 = *'$('* ]]; then found "not checked" "$1" "$2 is known only at run time"
  else differs "$1" "\${2:-none} here, but \${3:-none} in the runbook" "$4$1=$2"; fi
}
`;

/** A peer URL identifies a member better than a name, which the members of an events cluster on the same hosts may share. */
const FIND_MEMBER = sh`
find_member() {
  local key number source sources=() file manifests=/etc/kubernetes/manifests
  [[ $SERVICE != /* ]] || manifests=\${SERVICE%/*}
  mapfile -t sources < <({ printf '%s\n' "$SERVICE"; grep -ls etcd /etc/kubernetes/manifests/* "$manifests"/*
    grep -lsE '^ *ExecStart=.*etcd' /{etc,run,lib,usr/lib}/systemd/system/*.service |
      while read -r file; do [ -L "$file" ] || basename "$file" .service; done; } | sort -u)
  for key in peer-urls name host; do for number in $(seq "$MEMBER_COUNT"); do
    use_member "$number"; SERVICES=()
    for source in "\${sources[@]}"; do
      read_settings "$source"
      case $key in
        peer-urls) [ "$(peer_setting)" = "$PEER_URLS" ] ;;
        name) [ "$(setting name)" = "$NAME" ] ;;
        host) [ "$(uname -n)" = "$HOST" ] && [ -n "$(setting data-dir)" ] ;;
      esac && SERVICES+=("$source")
    done
    [ -z "$SERVICES" ] || return 0
  done; done
  for source in "\${sources[@]}"; do
    read_settings "$source"; [ -z "$(setting data-dir)" ] || found "not listed" "$source" "$(setting name), $(peer_setting)"
  done
  return 1
}
`;

/** A member that crashes in a loop comes and goes during the comparison, so what it could cause is observed again. */
const SERVICE = sh`
runs_elsewhere() { listens "\${PEER_URLS%%,*}" && [ -z "$(member_pids)" ]; }
compare_service() {
  local source live=() pid fd open owner option
  for source in "\${SERVICES[@]}"; do
    if is_started "$source" || systemctl is-enabled --quiet "$source" 2> /dev/null || [ -e "$WORK/enable-$source" ]; then live+=("$source"); fi
  done
  [ -n "$live" ] || live=("\${SERVICES[@]}")
  [ \${#live[@]} = 1 ] || differs service "each of \${live[*]} starts $NAME. Remove all but one"
  read_settings "$live"
  if [[ $live = /* ]]; then compare manifest "$live" "$SERVICE"; else
    compare unit "$live" "$SERVICE"
    option=$(setting '[.]file')
    if [ -z "$option" ]; then differs settings "$live has no flags and reads no file. Add EnvironmentFile=$SETTINGS_FILE to it, and create that file"
    elif [ "$option" = "$SETTINGS_KEY=$SETTINGS_FILE" ] || { [ "\${option%%=*}" = "$SETTINGS_KEY" ] && [ "\${option#*=}" -ef "$SETTINGS_FILE" ]; }; then found same "$SETTINGS_KEY" "$SETTINGS_FILE"
    else differs settings "$option here, but $SETTINGS_KEY=$SETTINGS_FILE in the runbook" "$option"; fi
    owner=$(setting '[.]user'); compare owner "\${owner:-root}" "\${OWNER:-root}"
  fi
  REAL_OWNER=$(setting '[.]user')
  option=$(setting name); compare name "\${option:-default}" "$NAME" "$NAME:"
  option=$(peer_setting); compare peer-urls "\${option:-$PEER_URLS}" "$PEER_URLS" "$NAME:"
  if [ -n "$(setting data-dir)" ]; then compare data-dir "$(setting data-dir)" "$DATA_DIR" "$NAME:"
  elif [ -d "$DATA_DIR/member" ]; then found "not checked" data-dir "$live does not set it, but $DATA_DIR has data"
  else differs data-dir "$live does not set it, and $DATA_DIR has no data"; fi
  compare wal-dir "$(setting wal-dir)" "$WAL_DIR" "$NAME:"
  option=$(setting advertise-client-urls)
  [[ -z $option || $option = *'$('* || ,$option, = *,"$CLIENT_URL",* ]] || listens "$CLIENT_URL" || compare client-url "\${option%%,*}" "$CLIENT_URL" "$NAME:"
  if [ "$(setting force-new-cluster)" != true ]; then :
  elif [ -e "$WORK/survivor" ]; then found unfinished force-new-cluster "it is still set. Repeat the step that makes the survivor a cluster of one"
  else differs force-new-cluster "it is set, so the next start of $NAME removes all other members"; fi
  PIDS=$(member_pids "$(peer_setting)" | xargs); found found process "\${PIDS:-none}"
  for pid in $PIDS; do for fd in /proc/$pid/fd/*; do
    open=$(readlink "$fd")
    [[ $open != */member/snap/db || $WRONG = *data-dir* ]] || [ "$fd" -ef "$DATA_DIR/member/snap/db" ] || [ ! -e "$fd" ] ||
      differs data-dir "process $pid has $open open, which is not the database in $DATA_DIR. Its settings have changed since it started"
  done; done
  if [ -n "$PIDS" ]; then is_started "$live" || [ -z "$(member_pids)" ] || differs process "$PIDS runs, but $live did not start it"
  elif [[ $WRONG != *peer-urls* ]] && runs_elsewhere && runs_elsewhere && runs_elsewhere; then differs host "$NAME does not run here, but something listens at $PEER_URLS. Are these the settings of another host?"; fi
}
`;

/** A restore needs room for the restored copy, and for one more while it, or a defragmentation, runs. */
const TOOLS = sh`
compare_tools() {
  local tool version file real directory free bytes=$(stat -c %s "$DATA_DIR/member/snap/db" 2> /dev/null)
  for tool in $(printf '%s\n' etcdctl "$RESTORE_TOOL" | sort -u); do
    version=$("$tool" version 2> /dev/null | sed -n 's/^etcd.tl version: //p')
    if [[ $version = "$VERSION".* ]] && { [ "$tool" != "$RESTORE_TOOL" ] || printf '%s\n' "$OLDEST_TOOL" "$version" | sort -V | head -1 | grep -qxF "$OLDEST_TOOL"; }
    then found same "$tool" "$version"
    else differs "$tool" "\${version:-not installed} here. Install a release of $VERSION, $OLDEST_TOOL or later, from https://github.com/etcd-io/etcd/releases"; fi
  done
  for file in cacert:trusted-ca-file="$ETCDCTL_CACERT" cert:cert-file="$ETCDCTL_CERT" key:key-file="$ETCDCTL_KEY"; do
    [[ $file != *= && ! -r \${file#*=} ]] || continue
    real=\${file%%=*}; real=$(setting "\${real#*:}")
    differs "\${file%%:*}" "\${file#*=} does not exist. \${real:+etcd itself uses $real. }etcdctl needs such a file" "$NAME:\${file%%:*}=\${real:-PATH}"
  done
  [ "\${bytes:-0}" -gt "$BACKUP_BYTES" ] || bytes=$BACKUP_BYTES
  [ -e "$WORK/recovery" ] || for directory in "$DATA_DIR" "$WORK"; do
    until [ -d "$directory" ]; do directory=$(dirname "$directory"); done
    free=$(df -Pm "$directory" | awk 'NR == 2 { print $4 }')
    if [ "$free" -gt $((3 * bytes / 1048576 + 150)) ]; then found enough space "$free MiB in $directory"
    else differs space "$free MiB in $directory, but $((3 * bytes / 1048576 + 150)) MiB are needed"; fi
  done
  [ ! -e "$WORK/recovery" ] || found unfinished recovery "the data from before it is member$(cat "$WORK/recovery")"
}
`;

/**
 * In an incident, the list may lack this member, and during a recovery it may lack others. Without a list, the settings
 * are the only evidence, and they can name members that were removed long ago.
 */
const MEMBERS = sh`
peers_in() { awk -F ', ' -v learner="$1" '$6 == learner { for (i = split($4, urls, ","); i > 0; i--) print ($3 != "" ? $3 : $1) "=" urls[i] }' <<< "$2" | sort; }
compare_members() {
  local url list said real unknown=() known=" \${VOTER_PEERS[*]} \${LEARNER_PEERS[*]} " version
  [[ -z $ETCDCTL_USER || $ETCDCTL_USER = *:* || -n $ETCDCTL_PASSWORD ]] || { differs password "ETCDCTL_USER is set, but ETCDCTL_PASSWORD is not"; return; }
  [ -z "$ETCDCTL_CERT" ] || ! openssl x509 -noout -checkend 0 -in "$ETCDCTL_CERT" 2> /dev/null | grep -q 'will expire' || EXPIRED=$ETCDCTL_CERT
  if [ -z "$EXPIRED" ] && find_working && list=$(ask "$WORKING" member list 2> /dev/null); then
    read_status "$WORKING"; version=$(status Version | tr -d '"'); compare etcd-version "$(cut -d. -f1,2 <<< "$version")" "$VERSION"
    for url in $(cut -d, -f4- <<< "$list" | sed 's/, .*//; s/,/ /g'); do [[ $known = *" $url "* ]] || unknown+=("$url"); done
    real=$(peers_in false "$list" | paste -sd, -)
    if [ -z "$unknown" ] && [ "$(peers_in false "$list" | sed 's/.*=//' | sort)" = "$(printf '%s\n' "\${VOTER_PEERS[@]}" | sort)" ]; then found same members "$real"
    elif [ -z "$unknown" ] && [[ -e $WORK/recovery || ( -z $PIDS && $list != *"\${PEER_URLS%%,*},"* ) ]]; then found incomplete members "$real"
    else
      list=$(peers_in true "$list" | paste -sd, -)
      differs members "$real\${list:+ and the learners $list} in the cluster, but $INITIAL_CLUSTER in the runbook. If a member is being replaced, finish that first" "members=$real" "learners=$list"
    fi
    return
  fi
  [ -n "$EXPIRED" ] || for url in "\${VOTERS[@]}"; do ! listens "$url" || said+=$(ask "$url" endpoint status 2>&1 > /dev/null); done
  [[ $said != *'certificate has expired'* ]] || EXPIRED=\${EXPIRED:-"a member's certificate"}
  said=$(grep -oE '(x509: |tls: |etcdserver: (authentication failed|user name|permission))[^"\\]*' <<< "$said" | head -1)
  [[ -z $said || -n $EXPIRED ]] || differs credentials "the members refuse etcdctl, or it refuses them: $said"
  real=$(setting initial-cluster)
  for url in $(tr , '\n' <<< "$real" | sed 's/.*=//'); do [[ $known = *" $url "* || $url != http*:[0-9]* ]] || unknown+=("$url"); done
  for url in "\${unknown[@]}"; do
    if listens "$url" || [ $((2 * \${#unknown[@]})) -gt "$(tr , '\n' <<< "$real" | wc -l)" ]; then
      differs members "the settings here have \${unknown[*]}, which the runbook lacks" "members=$real"; return
    fi
  done
  found "not checked" members "no member has both a quorum and the data\${unknown:+. The settings here also have \${unknown[*]}}"
}
`;

const CONTROL_PLANE = sh`
compare_control_plane() {
  local form
  if [ -e "$(manifest_file /etc/kubernetes/manifests/kube-apiserver.yaml)" ]; then form=static-pods
  elif systemctl cat kube-apiserver &> /dev/null; then form=units; fi
  case $ROLES:$form in
    *control-plane:) differs control-plane-hosts "this host has no manifest or unit named kube-apiserver. Give the hosts that have one in place of HOSTS" control-plane-hosts=HOSTS ;;
    *control-plane:*) compare control-plane "$form" "$CONTROL_PLANE" ;;
    *:?*) differs control-plane-hosts "this host has an API server, which the runbook lacks. Give all such hosts in place of HOSTS" control-plane-hosts=HOSTS ;;
  esac
}
`;

export function comparison({ controlPlane, members, learners }: ClusterProfile): string {
  const memberHosts = new Set([...members, ...learners].map(({ host }) => host));
  const hasOtherHosts = controlPlane?.hosts.some((host) => !memberHosts.has(host)) === true;
  const withoutMember = hasOtherHosts
    ? sh`ROLES=control-plane; found found member "none on this host"`
    : sh`ROLES=; differs members "no unit or manifest on this host starts one of $INITIAL_CLUSTER"`;
  const main = sh`
preflight() {
  PASSED= WRONG= FIXES= EXPIRED=
  [ "$(id -u)" = 0 ] || refuse "Run this as root." || return
  command -v pgrep > /dev/null || refuse "This needs pgrep." || return
  if find_member; then
    DATA=("$DATA_DIR/member"); [[ -z $WAL_DIR || $WAL_DIR = "$DATA"/* ]] || DATA+=("$WAL_DIR")
    unset ETCDCTL_API ETCDCTL_COMMAND_TIMEOUT ETCDCTL_WRITE_OUT
    export ETCDCTL_ENDPOINTS=$CLIENT_URL ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    [ -n "$ETCDCTL_CACERT" ] || unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
    compare_service; compare_tools; compare_members; ROLES="member $ROLES"
  else ${withoutMember}; fi${controlPlane === null ? "" : "\n  compare_control_plane"}
  [ -z "$FIXES" ] || printf 'If the runbook is wrong, run this where the backup is, and use the new runbook.md:\n  %s\n' "$REGENERATE$FIXES"
  [ -z "$WRONG" ] || refuse "This host differs from the runbook in:$WRONG." || return
  [ -z "$EXPIRED" ] || found EXPIRED certificate "$EXPIRED. Renew it before you follow any other procedure"
  PASSED=$RUNBOOK
}
`;
  return [REPORT, FIND_MEMBER, SERVICE, TOOLS, MEMBERS, ...(controlPlane === null ? [] : [CONTROL_PLANE]), main].join(
    "\n",
  );
}
