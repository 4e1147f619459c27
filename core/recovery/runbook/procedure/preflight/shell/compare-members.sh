# Comparing the cluster's members with the runbook. Sets EXPIRED if a certificate has expired.

compare_members() {
  local members user=${ETCDCTL_USER:-}
  if [[ -n $user && $user != *:* && -z ${ETCDCTL_PASSWORD:-} ]]; then
    differs password "ETCDCTL_USER is set, but ETCDCTL_PASSWORD is not"
    return
  fi
  if [ -n "${ETCDCTL_CERT:-}" ] && has_expired "$ETCDCTL_CERT"; then
    EXPIRED=$ETCDCTL_CERT
  elif find_first_working && members=$(ask "${WORKING[0]}" member list 2> /dev/null); then
    compare etcd-version "$(status Version | tr -d '"' | cut -d. -f1,2)" "$VERSION"
    compare_member_list "$members"
    return
  else
    compare_credentials
  fi
  compare_initial_cluster
}

# Sets WORKING to one member, and STATUS to its status.
find_first_working() {
  local url
  WORKING=()
  for url in "${VOTERS[@]}"; do
    works "$url" 2> /dev/null || continue
    WORKING=("$url")
    return 0
  done
  return 1
}

has_expired() {
  [[ $(openssl x509 -noout -checkend 0 -in "$1" 2> /dev/null) == *"will expire"* ]]
}

is_known_peer() {
  [[ " ${VOTER_PEERS[*]} ${LEARNER_PEERS[*]} " == *" $1 "* ]]
}

# peers_in MEMBER_LIST IS_LEARNER: NAME=URL for each peer URL. A member without a name gets its ID.
peers_in() {
  awk -F ', ' -v is_learner="$2" '$6 == is_learner {
    for (i = split($4, urls, ","); i > 0; i--) print ($3 != "" ? $3 : $1) "=" urls[i]
  }' <<< "$1" | sort
}

# has_only_known_peers MEMBER_LIST
has_only_known_peers() {
  local url
  while read -r url; do
    is_known_peer "$url" || return
  done < <(cut -d, -f4- <<< "$1" | sed 's/^ //; s/, .*//' | tr , '\n')
}

# In an incident the list may lack this member, and during a recovery it may lack others.
compare_member_list() {
  local members=$1 voters learners voter_urls
  voters=$(peers_in "$members" false | paste -sd, -)
  if has_only_known_peers "$members"; then
    voter_urls=$(peers_in "$members" false | sed 's/.*=//' | sort)
    if [ "$voter_urls" = "$(printf '%s\n' "${VOTER_PEERS[@]}" | sort)" ]; then
      report same members "$voters"
      return
    fi
    if [[ -e $WORK/recovery || (-z $PIDS && $members != *"${PEER_URLS%%,*},"*) ]]; then
      report incomplete members "$voters"
      return
    fi
  fi
  learners=$(peers_in "$members" true | paste -sd, -)
  differs members "$voters${learners:+ and the learners $learners} in the cluster," \
    "but $INITIAL_CLUSTER in the runbook. If a member is being replaced, finish that first"
  suggest members "members=$voters"
  suggest members "learners=$learners"
}

# When no member works, the cause may be the credentials instead of the cluster.
compare_credentials() {
  local url errors="" refusal
  local pattern='(x509: |tls: |etcdserver: (authentication failed|user name|permission))[^"\\]*'
  for url in "${VOTERS[@]}"; do
    listens "$url" || continue
    errors+=$(ask "$url" endpoint status 2>&1 > /dev/null)
  done
  refusal=$(grep -oE "$pattern" <<< "$errors" | head -1)
  if [[ $errors == *"certificate has expired"* ]]; then
    EXPIRED="a member's certificate"
  elif [ -n "$refusal" ]; then
    differs credentials "the members refuse etcdctl, or it refuses them: $refusal"
  fi
}

# Without a member list, the settings are the only evidence. They can name members that were removed
# long ago, so an unknown member counts only if it runs, or if most of the members are unknown.
compare_initial_cluster() {
  local initial_cluster urls url unknown=() reason
  initial_cluster=$(setting initial-cluster)
  mapfile -t urls < <(tr , '\n' <<< "$initial_cluster" | sed 's/.*=//')
  for url in "${urls[@]}"; do
    if [[ $url == http*:[0-9]* ]] && ! is_known_peer "$url"; then
      unknown+=("$url")
    fi
  done
  for url in "${unknown[@]}"; do
    if listens "$url" || [ $((2 * ${#unknown[@]})) -gt "${#urls[@]}" ]; then
      differs members "the settings here have ${unknown[*]}, which the runbook lacks"
      suggest members "members=$initial_cluster"
      return
    fi
  done
  if [ -z "$(tool_version etcdctl)" ]; then
    reason="etcdctl is not installed. See \"Get etcd's tools\" in the runbook"
  elif [ -n "${EXPIRED:-}" ]; then
    reason="a certificate has expired"
  else
    reason="no member has both a quorum and the data"
  fi
  [ "${#unknown[@]}" = 0 ] || reason+=". The settings here also have ${unknown[*]}"
  report "not checked" members "$reason"
}
