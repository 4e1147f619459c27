/** The POSIX shell scripts that run in an export's containers. They use only the programs in `COPY_TOOLS` and etcd's. */
import { minorOf } from "../../base/platform/etcd-versions.ts";
import { type Placement, urlOf } from "./containers.ts";
import type { ExportPlan } from "./plan.ts";

export const BACKUPS_KEPT = 7;

/** Kubernetes: an init container waits for an upload, so nothing is ever restored unasked. */
export const WAIT_FOR_DATA = `wait)
  [ ! -d "$data" ] || exit 0
  echo "$name has no data. In a new cluster, upload the snapshot. In a running one, rejoin. See README.md."
  until [ -d "$data" ]; do sleep 1; done
  # Lets the command that created the data exit before this container does.
  sleep 2
  ;;
start)
  start "$@"
  ;;
restore)
  restore_input "$@"
  ;;`;

/** Compose: a volume that all members share records which of them have had data, and that a restore was begun. */
export const RESTORE_ONCE = `start)
  if [ ! -d "$data" ]; then
    again='If a restore failed, repeat all of "Restore a backup".'
    [ ! -e "/state/$name" ] || fail "$name has lost its data, and the snapshot is outdated. $advice $again"
    [ ! -e /state/.restore ] || fail "$name has no data, and a backup has replaced the snapshot. $again"
    restore /snapshot.db
  fi
  : >"/state/$name"
  start "$@"
  ;;
restore)
  [ -d "$data" ] || : >/state/.restore
  restore_input "$@"
  ;;`;

/** @param startup the branches of the script's `case` that depend on the target */
export function memberScript(plan: ExportPlan, members: readonly Placement[], startup: string): string {
  const branches = members.map((member) => {
    const others = members.filter((other) => other !== member).map(({ hostname }) => urlOf(plan, hostname, 2379));
    return `${member.container})
  name=${member.name}
  client=${urlOf(plan, member.hostname, 2379)}
  peer=${urlOf(plan, member.hostname, 2380)}
  others=${others.join(",")}
  ;;`;
  });
  // A serializable list needs no quorum.
  const consistency = minorOf(plan.release) === "3.5" ? "" : " --consistency=s";
  return `# Runs in a member's container. MEMBER names the container.
#   start [ETCD FLAGS]              starts etcd
#   verify [ETCDUTL FLAGS] <FILE    restores a snapshot and starts etcd on it, apart from the member's data
#   restore [ETCDUTL FLAGS] <FILE   creates the data of a member of a new cluster from a snapshot
#   rejoin                          replaces a member that has lost its data
set -eu
volume=/var/lib/etcd
data=$volume/data
cluster=${members.map(({ name, hostname }) => `${name}=${urlOf(plan, hostname, 2380)}`).join(",")}
advice='See "Replace a member" in README.md.'

fail() {
  echo "$1" >&2
  exit 1
}

case $MEMBER in
${branches.join("\n")}
*) fail "$MEMBER is not a member of this cluster" ;;
esac

# Prints this member's line in the other members' list, if it is there.
listing() {
  [ -n "$others" ] || return 1
  list=$(etcdctl --endpoints="$others" member list${consistency}) || return 1
  echo "$list" | while read -r line; do
    case $line in *", $peer, "*) echo "$line" ;; esac
  done
}

restore() {
  # A member has a client URL once it has run. With old data, it would have forgotten its votes and its log.
  case $(listing 2>/dev/null) in
  *", $peer, http"*) fail "$name has already run in this cluster, so a snapshot is outdated. $advice" ;;
  esac
  file=$1
  shift
  # The token decides the cluster ID, so members that were restored from different files, or with different flags, refuse
  # each other. With one token, Raft would take their data for equal. A token among the flags only adds to the digest.
  digest=$({ echo "$*"; sha256sum <"$file"; } | sha256sum)
  rm -rf "$volume/restoring"
  etcdutl snapshot restore "$file" "$@" --data-dir="$volume/restoring" --name="$name" --initial-cluster="$cluster" \\
    --initial-advertise-peer-urls="$peer" --initial-cluster-token="${plan.project}-\${digest%% *}"
  # An interrupted restore never looks like data.
  mv "$volume/restoring" "$data"
  sync "$volume"
}

restore_input() {
  [ ! -d "$data" ] || fail "$name has data, which is never overwritten"
  trap 'rm -f "$volume/upload.db"' EXIT
  cat >"$volume/upload.db"
  restore "$volume/upload.db" "$@"
  echo "$name is restored"
}

# A restore checks the file's digest. Only a start shows that this etcd release can use the data.
verify() {
  trial=$volume/verifying
  rm -rf "$trial"
  mkdir -m 700 "$trial"
  trap 'rm -rf "$trial"' EXIT
  unusable="The backup cannot be restored. Nothing was changed."
  cat >"$trial/backup.db"
  etcdutl snapshot restore "$trial/backup.db" "$@" --data-dir="$trial/data" || fail "$unusable"
  : >"$trial/log"
  etcd --data-dir="$trial/data" --listen-peer-urls=http://127.0.0.1:0 --listen-client-urls=http://127.0.0.1:0 \\
    --advertise-client-urls=http://127.0.0.1:0 >>"$trial/log" 2>&1 &
  while sleep 1; do
    log=$(cat "$trial/log")
    case $log in *"ready to serve client requests"*) break ;; esac
    kill -0 $! 2>/dev/null || fail "$(cat "$trial/log"; echo "$unusable")"
  done
  kill -9 $!
  wait $! 2>/dev/null || :
  echo "The backup restores, and etcd starts on it."
}

start() {
  # With "existing", etcd never bootstraps an empty cluster.
  exec etcd --name="$name" --data-dir="$data" --advertise-client-urls="$client" \\
    --initial-advertise-peer-urls="$peer" --initial-cluster="$cluster" --initial-cluster-state=existing "$@"
}

# etcd rejects membership changes until its members have been connected for five seconds.
change() {
  for _ in 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15; do
    etcdctl --endpoints="$others" member "$@" >/dev/null && return
    sleep 2
  done
  fail "member $1 failed. All other members must be running."
}

action=$1
shift
case $action in
${startup}
verify)
  verify "$@"
  ;;
rejoin)
  [ ! -d "$data/member" ] || fail "$name has data, which is never overwritten"
  old=$(listing) || fail "No other member responds. See \\"Restore a backup\\" in README.md."
  [ -z "$old" ] || change remove "\${old%%,*}"
  change add "$name" --peer-urls="$peer"
  mkdir -p -m 700 "$data"
  echo "$name was added again, and gets its data from the leader when it starts"
  ;;
*) fail "unknown action $action" ;;
esac
`;
}

export const BACKUP_SCRIPT = `# Saves a snapshot, verifies that it opens, and keeps the newest ${BACKUPS_KEPT}.
set -eu
cd /backups
rm -f new.db new.db.part
etcdctl snapshot save new.db
etcdutl snapshot status new.db
mv new.db "etcd-$(date -u +%Y%m%dT%H%M%SZ).db"
set -- etcd-*.db
while [ $# -gt ${BACKUPS_KEPT} ]; do
  rm "$1"
  shift
done
`;
