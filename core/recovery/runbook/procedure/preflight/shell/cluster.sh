# Asking the members about the cluster.

# ask URL ARGUMENT...: etcdctl for one member. It must not read the rest of a pasted block.
ask() {
  ETCDCTL_ENDPOINTS=$1 etcdctl "${@:2}" < /dev/null
}

# listens URL: this fails at once for a stopped member, for which etcdctl would wait.
listens() {
  local address=${1#*://}
  address=${address//[][]/}
  # shellcheck disable=SC2016 # The inner shell expands its own arguments.
  timeout 3 bash -c ': < "/dev/tcp/$0/$1"' "${address%:*}" "${address##*:}" 2> /dev/null
}

# read_status URL: sets STATUS.
read_status() {
  STATUS=$(listens "$1" && ask "$1" endpoint status -w fields 2> /dev/null)
}

# status FIELD: one value of the status that was read last.
status() {
  rest_of_line "\"$1\" : " "$STATUS"
}

# works URL: a leader is not enough. A learner never gives up on its last leader, and a member that
# has bootstrapped an empty cluster has a leader too.
works() {
  if read_status "$1" &&
    [ "$(status Leader)" != 0 ] &&
    [ "$(status IsLearner)" != true ] &&
    [ "$(status Revision)" -ge "$BACKUP_REVISION" ]; then
    serves_this_cluster "$1"
  else
    refuse "$1 does not answer, has no leader, does not vote, or is older than the backup."
  fi
}

# serves_this_cluster URL: an API server writes to an empty cluster, whose revision can therefore
# overtake that of a recent backup. But its namespace kube-system has a new UID.
serves_this_cluster() {
  local namespace
  [ -n "$UID_KEY" ] || return 0
  namespace=$(ask "$1" get --consistency=s -w fields -- "$UID_KEY" 2> /dev/null) || return 0
  [[ $namespace == *"${MARKS[0]}"* ]] || accepted cluster ||
    refuse "$1 has the data of another cluster: its kube-system lacks the UID ${MARKS[0]}."
}

all_work() {
  local url
  for url in "${VOTERS[@]}"; do
    works "$url" || return
  done
}

# find_working [EXCEPT_URL]: sets WORKING to the client URLs that work, and fails if there are none.
find_working() {
  local url
  WORKING=()
  for url in "${VOTERS[@]}"; do
    if [ "$url" != "${1:-}" ] && works "$url" 2> /dev/null; then
      WORKING+=("$url")
    fi
  done
  [ "${#WORKING[@]}" != 0 ]
}

# voter_count URL: the last column of the list says whether a member is a learner.
voter_count() {
  ask "$1" member list | grep -c ', false$'
}

# have_same_hash REVISION URL...
have_same_hash() {
  local revision=$1 first_url=$2 url hash first_hash=""
  for url in "${@:2}"; do
    hash=$(ask "$url" endpoint hashkv --command-timeout=10m --rev="$revision" | cut -d, -f2)
    [ -z "$hash" ] || echo "$url has the hash$hash"
    first_hash=${first_hash:-$hash}
    if [ -z "$hash" ] || [ "$hash" != "$first_hash" ]; then
      refuse "$url and $first_url have different data."
      return
    fi
  done
}

# agree URL...: whether these members work, are in one cluster, and have the same data.
agree() {
  local url revision expected highest=0 members identity first_identity=""
  expected=$(cat "$WORK/expected-revision" 2> /dev/null)
  for url in "$@"; do
    works "$url" || return
    revision=$(status Revision)
    members=$(ask "$url" member list) || return
    [ "$revision" -ge "${expected:-0}" ] ||
      refuse "$url is at revision $revision, and not at $expected or later:" \
        "it does not run on the restored data." || return
    [ "$revision" -le "$highest" ] || highest=$revision
    identity="cluster $(status ClusterID), members $(cut -d, -f1 <<< "$members" | sort | xargs)"
    echo "$url: revision $revision, $identity"
    first_identity=${first_identity:-$identity}
    [ "$identity" = "$first_identity" ] || refuse "$url and $1 are not in one cluster." || return
  done
  # A fixed revision can be compared while clients write. That fails if the cluster was compacted at
  # that very revision: a member then refuses, or answers with the hash from the compaction. The
  # revision 0 stands for the current one.
  have_same_hash "$highest" "$@" 2> /dev/null || have_same_hash 0 "$@"
}

cluster_is_whole() {
  agree "${VOTERS[@]}" || return
  ask "${VOTERS[0]}" member list -w table || return
  [ "$(voter_count "${VOTERS[0]}")" = "${#VOTERS[@]}" ] ||
    refuse "The cluster does not have the runbook's ${#VOTERS[@]} voting members."
}

others_have_quorum() {
  if find_working "$CLIENT_URL" &&
    [ $((2 * ${#WORKING[@]})) -gt "$(voter_count "${WORKING[0]}")" ]; then
    agree "${WORKING[@]}"
  else
    refuse "Without $NAME, the cluster has no quorum: ${#WORKING[@]} of the other members work."
  fi
}

others_are_down() {
  local url
  for url in "${VOTER_PEERS[@]}" "${LEARNER_PEERS[@]}"; do
    if [[ ,$PEER_URLS, != *,"$url",* ]] && listens "$url"; then
      refuse "The member at $url still runs."
      return
    fi
  done
}

# has_alarm NAME
has_alarm() {
  local alarms
  alarms=$(etcdctl alarm list) || return
  [[ $alarms == *"alarm:$1"* ]]
}

# has_no_alarm [NAME]: fails too if the alarms cannot be listed.
has_no_alarm() {
  local alarms
  alarms=$(etcdctl alarm list) || return
  [[ $alarms != *"alarm:${1:-}"* ]] || refuse "The cluster has an alarm: $alarms"
}

# Whether the largest database takes at most 90% of this member's quota. Sets QUOTA.
has_room() {
  local url largest=0 default_quota=2147483648
  read_settings "$SERVICE"
  QUOTA=$(setting quota-backend-bytes)
  [ "${QUOTA:-0}" != 0 ] || QUOTA=$default_quota
  for url in "${VOTERS[@]}"; do
    if read_status "$url" && [ "$(status DBSize)" -gt "$largest" ]; then
      largest=$(status DBSize)
    fi
  done
  echo "The largest database has $largest bytes, and the quota here is $QUOTA."
  [ $((largest * 10)) -le $((QUOTA * 9)) ]
}

# Compacts at the current revision. It can be repeated.
compact() {
  local output
  read_status "$CLIENT_URL" || refuse "$CLIENT_URL does not answer." || return
  output=$(etcdctl compact --physical --command-timeout=10m "$(status Revision)" 2>&1) && return
  [[ $output == *"has been compacted"* ]] || refuse "$output"
}
