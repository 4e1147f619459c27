/** Shell functions that ask the members about the cluster. */
import { sh } from "./script.ts";

/**
 * A member "works" if it has a leader, votes, and is not older than the backup: a learner never gives up on its last
 * leader, and a member that has bootstrapped an empty cluster has a leader too.
 *
 * Hashes are compared at the highest revision, which works while clients write, and else at the current one.
 * The first fails if the cluster was compacted at that very revision: a member then refuses, or answers with the hash
 * that it computed during the compaction, unless it has restarted since.
 */
export const CLUSTER = sh`
# Asks the members.
ask() { ETCDCTL_ENDPOINTS=$1 etcdctl "\${@:2}" < /dev/null; }
listens() { local at=\${1#*://}; at=\${at//[][]/}; timeout 3 bash -c ': < "/dev/tcp/$0/$1"' "\${at%:*}" "\${at##*:}" 2> /dev/null; }
read_status() { STATUS=$(listens "$1" && ask "$1" endpoint status -w fields 2> /dev/null); }
status() { sed -n "s/^\"$1\" : //p" <<< "$STATUS"; }
works() {
  read_status "$1" && [ "$(status Leader)" != 0 ] && [ "$(status IsLearner)" != true ] && [ "$(status Revision)" -ge "$BACKUP_REVISION" ] ||
    refuse "$1 does not answer, has no leader, does not vote, or is older than the backup."
}
find_working() { local url; WORKING=(); for url in "\${VOTERS[@]}"; do [ "$url" != "$1" ] && works "$url" 2> /dev/null && WORKING+=("$url"); done; [ -n "$WORKING" ]; }
voter_count() { ask "$1" member list | grep -c ', false$'; }
have_same_hash() {
  local url hash first
  for url in "\${@:2}"; do
    hash=$(ask "$url" endpoint hashkv --command-timeout=10m --rev="$1" | cut -d, -f2 | grep .) && echo "$url has the hash$hash" &&
    [ "$hash" = "\${first:=$hash}" ] || refuse "$url and $2 have different data." || return
  done
}
agree() {
  local url revision highest=0 lowest=$(cat "$WORK/expected-revision" 2> /dev/null) list seen first
  for url; do
    works "$url" && revision=$(status Revision) && list=$(ask "$url" member list) || return
    [ "$revision" -ge "\${lowest:-0}" ] || refuse "$url is at revision $revision, and not at $lowest or later: it does not run on the restored data." || return
    [ "$revision" -le "$highest" ] || highest=$revision
    seen="cluster $(status ClusterID), members $(cut -d, -f1 <<< "$list" | sort | xargs)"; echo "$url: revision $revision, $seen"
    [ "$seen" = "\${first:=$seen}" ] || refuse "$url and $1 are not in one cluster." || return
  done
  have_same_hash "$highest" "$@" 2> /dev/null || have_same_hash 0 "$@"
}
all_work() { local url; for url in "\${VOTERS[@]}"; do works "$url" || return; done; }
cluster_is_whole() {
  agree "\${VOTERS[@]}" && ask "$VOTERS" member list -w table &&
  { [ "$(voter_count "$VOTERS")" = \${#VOTERS[@]} ] || refuse "The cluster does not have the runbook's \${#VOTERS[@]} voting members."; }
}
others_have_quorum() {
  find_working "$CLIENT_URL" && [ $((2 * \${#WORKING[@]})) -gt "$(voter_count "$WORKING")" ] ||
    refuse "Without $NAME, the cluster has no quorum: \${#WORKING[@]} of the other members work." || return
  agree "\${WORKING[@]}"
}
others_are_down() {
  local url; for url in "\${VOTER_PEERS[@]}" "\${LEARNER_PEERS[@]}"; do
    [[ ,$PEER_URLS, = *,"$url",* ]] || ! listens "$url" || refuse "The member at $url still runs." || return
  done
}
has_alarm() { local alarms; alarms=$(etcdctl alarm list) && [[ $alarms = *"alarm:$1"* ]]; }
has_no_alarm() { local alarms; alarms=$(etcdctl alarm list) && { [[ $alarms != *"alarm:$1"* ]] || refuse "The cluster has an alarm: $alarms"; }; }
has_room() {
  local url size=0; read_settings "$SERVICE"; QUOTA=$(setting quota-backend-bytes); [ "\${QUOTA:-0}" != 0 ] || QUOTA=2147483648
  for url in "\${VOTERS[@]}"; do read_status "$url" && [ "$(status DBSize)" -gt "$size" ] && size=$(status DBSize); done
  echo "The largest database has $size bytes, and the quota here is $QUOTA."; [ $((size * 10)) -le $((QUOTA * 9)) ]
}
compact() { local said; read_status "$CLIENT_URL" && said=$(etcdctl compact --physical --command-timeout=10m "$(status Revision)" 2>&1) || [[ $said = *"has been compacted"* ]] || refuse "$said"; }
`;

/** These run on the host of the member that joins. One that has not started has no name, so it is found by its peer URL. */
export const MEMBERSHIP = sh`
# Changes this host's membership, through the members that work.
ask_others() { local url; for url in "\${WORKING[@]}"; do ask "$url" "$@" && return; done; return 1; }
own_entry() { local list; list=$(ask_others member list) && { grep -F -e " \${PEER_URLS%%,*}," -e ",\${PEER_URLS%%,*}," <<< "$list" || true; }; }
can_join() {
  can_edit_settings && others_have_quorum || return
  ! ask_others member list | grep ', true$' | grep -vF "\${PEER_URLS%%,*}," || accepted learners ||
    refuse "etcd allows one learner by default. Promote or remove this one first."
}
is_the_broken_one() {
  ! works "$CLIENT_URL" 2> /dev/null || agree "$WORKING" "$CLIENT_URL" &> /dev/null || accepted majority ||
    refuse "$NAME works, but its data differs from the others'. A majority can be wrong: members that started without data form a new cluster. Read some keys from both sides. If $NAME is right, follow Lost quorum with ACCEPT=quorum. If not, set ACCEPT=majority here, and paste this again."
}
leave() { local entry; entry=$(own_entry) && { [ -z "$entry" ] || ask_others member remove "\${entry%%,*}"; }; }
add_learner() { local entry; entry=$(own_entry) && { [ -n "$entry" ] || ask_others member add --learner --peer-urls="$PEER_URLS" -- "$NAME"; }; }
joining_cluster() {
  ask_others member list | NAME=$NAME awk -F ', ' -v own="\${PEER_URLS%%,*}" '{
    name = index("," $4 ",", "," own ",") ? ENVIRON["NAME"] : $3 != "" ? $3 : $1
    for (i = split($4, urls, ","); i > 0; i--) print name "=" urls[i] }' | paste -sd, - | grep .
}
quorum_is_lost() {
  local url listening=0 answering=0; accepted quorum && return
  ! find_working || refuse "The cluster has a quorum: $WORKING has a leader. Replace the broken members instead. But if those members started without data, they are a new cluster: set ACCEPT=quorum on every member, and go on." || return
  for url in "\${VOTERS[@]}"; do listens "$url" && listening=$((listening + 1)) && read_status "$url" && answering=1; done
  [ "$answering" = 1 ] || [ $((2 * listening)) -le \${#VOTERS[@]} ] || refuse "A majority of the members runs, but none answers etcdctl, so the cluster may have a quorum."
}
no_smaller_cluster() { ! find_working || [ "$(voter_count "$WORKING")" = \${#VOTERS[@]} ] || refuse "$WORKING runs as a new cluster. Stop it first."; }
has_joined() { own_entry | grep ', started,' || refuse "$NAME has not joined."; }
promote() { local entry; entry=$(own_entry) && [ -n "$entry" ] && { [[ $entry = *', false' ]] || ask_others member promote "\${entry%%,*}"; }; }
`;
