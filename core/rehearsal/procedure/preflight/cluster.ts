/** Shell functions that ask the members about the cluster. */
import { sh } from "./script.ts";

/**
 * A member "works" if it has a leader and is not older than the backup: one that has bootstrapped an empty cluster has a
 * leader too. Hashes are compared at the highest revision, so that a member that lacks the newest writes fails. Directly
 * after a restore that revision is compacted, and some releases then hash only the current one.
 */
export const CLUSTER = sh`
# Asks the members.
ask() { ETCDCTL_ENDPOINTS=$1 etcdctl "\${@:2}" < /dev/null; }
listens() { local at=\${1#*://}; at=\${at//[][]/}; timeout 3 bash -c ': < "/dev/tcp/$0/$1"' "\${at%:*}" "\${at##*:}" 2> /dev/null; }
status() { listens "$1" && ask "$1" endpoint status -w fields 2> /dev/null | sed -n "s/^\"$2\" : //p" | grep .; }
works() {
  local leader=$(status "$1" Leader)
  [ "\${leader:-0}" != 0 ] && [ "$(status "$1" Revision || echo 0)" -ge "$BACKUP_REVISION" ] || refuse "$1 does not answer, has no leader, or is older than the backup."
}
find_working() { local url; WORKING=(); for url in "\${VOTERS[@]}"; do [ "$url" != "$1" ] && works "$url" 2> /dev/null && WORKING+=("$url"); done; [ -n "$WORKING" ]; }
voter_count() { ask "$1" member list | grep -c ', false$'; }
agree() {
  local url revision highest=0 lowest=$(cat "$WORK/expected-revision" 2> /dev/null) list hash seen first
  for url; do
    works "$url" && revision=$(status "$url" Revision) || return
    [ "$revision" -ge "\${lowest:-0}" ] || refuse "$url is at revision $revision, and not at $lowest or later: it does not run on the restored data." || return
    [ "$revision" -le "$highest" ] || highest=$revision
  done
  for url; do
    list=$(ask "$url" member list) || return
    hash=$(ask "$url" endpoint hashkv --command-timeout=10m --rev="$highest" 2>&1) ||
      { [[ $hash = *compacted* ]] && hash=$(ask "$url" endpoint hashkv --command-timeout=10m); } || refuse "$url has no hash at revision $highest: $hash" || return
    seen="cluster $(status "$url" ClusterID), hash$(tail -1 <<< "$hash" | cut -d, -f2), members $(cut -d, -f1 <<< "$list" | sort | xargs)"
    echo "$url: $seen"
    [ "$seen" = "\${first:=$seen}" ] || refuse "$url and $1 differ in their cluster, their data or their members." || return
  done
}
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
read_quota() { read_settings "$SERVICE"; QUOTA=$(setting quota-backend-bytes); [ "\${QUOTA:-0}" != 0 ] || QUOTA=2147483648; SIZE=$(status "$CLIENT_URL" DBSize); }
has_room() { echo "$NAME uses $SIZE of $QUOTA bytes."; [ $((SIZE * 10)) -le $((QUOTA * 9)) ]; }
compact() { local said; said=$(etcdctl compact --physical --command-timeout=10m "$(status "$CLIENT_URL" Revision)" 2>&1) || [[ $said = *"has been compacted"* ]] || refuse "$said"; }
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
leave() { local entry; entry=$(own_entry) && { [ -z "$entry" ] || ask_others member remove "\${entry%%,*}"; }; }
add_learner() { local entry; entry=$(own_entry) && { [ -n "$entry" ] || ask_others member add --learner --peer-urls="$PEER_URLS" -- "$NAME"; }; }
joining_cluster() {
  ask_others member list | NAME=$NAME awk -F ', ' -v own="\${PEER_URLS%%,*}" '{
    name = index("," $4 ",", "," own ",") ? ENVIRON["NAME"] : $3 != "" ? $3 : $1
    for (i = split($4, urls, ","); i > 0; i--) print name "=" urls[i] }' | paste -sd, - | grep .
}
quorum_is_lost() {
  local url listening=0 answering=0; accepted quorum && return
  ! find_working || refuse "The cluster has a quorum: $WORKING has a leader. Replace the broken members instead." || return
  for url in "\${VOTERS[@]}"; do listens "$url" && listening=$((listening + 1)) && status "$url" Leader > /dev/null && answering=1; done
  [ "$answering" = 1 ] || [ $((2 * listening)) -le \${#VOTERS[@]} ] || refuse "A majority of the members runs, but none answers etcdctl, so the cluster may have a quorum."
}
no_smaller_cluster() { ! find_working || [ "$(voter_count "$WORKING")" = \${#VOTERS[@]} ] || refuse "$WORKING runs as a new cluster. Stop it first."; }
has_joined() { own_entry | grep ', started,' || refuse "$NAME has not joined."; }
promote() { local entry; entry=$(own_entry) && [ -n "$entry" ] && { [[ $entry = *', false' ]] || ask_others member promote "\${entry%%,*}"; }; }
`;
