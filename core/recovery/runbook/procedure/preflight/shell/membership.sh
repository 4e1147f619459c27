# Changing the membership of this host's member, through the other members that work.

# ask_others ARGUMENT...: etcdctl for each working member, until one succeeds.
ask_others() {
  local url
  for url in "${WORKING[@]}"; do
    ask "$url" "$@" && return
  done
  return 1
}

# This member's line of the member list, if it has one. A member that has not started has no name,
# so it is found by its peer URL.
own_entry() {
  local members peer_url=${PEER_URLS%%,*}
  members=$(ask_others member list) || return
  grep -F -e " $peer_url," -e ",$peer_url," <<< "$members" || true
}

can_join() {
  can_edit_settings || return
  others_have_quorum || return
  if ask_others member list | grep ', true$' | grep -vF "${PEER_URLS%%,*},"; then
    accepted learners ||
      refuse "etcd allows one learner by default. Promote or remove this one first."
  fi
}

is_the_broken_one() {
  works "$CLIENT_URL" 2> /dev/null || return 0
  agree "${WORKING[0]}" "$CLIENT_URL" &> /dev/null || accepted majority ||
    refuse "$NAME works, but its data differs from the others'. A majority can be wrong:" \
      "members that started without data form a new cluster. Read some keys from both sides." \
      "If $NAME is right, follow Lost quorum with ACCEPT=quorum." \
      "If not, set ACCEPT=majority here, and paste this again."
}

leave() {
  local entry
  entry=$(own_entry) || return
  [ -z "$entry" ] || ask_others member remove "${entry%%,*}"
}

add_learner() {
  local entry
  entry=$(own_entry) || return
  [ -n "$entry" ] || ask_others member add --learner --peer-urls="$PEER_URLS" -- "$NAME"
}

# The value of initial-cluster with which this member joins. A member without a name gets its ID.
joining_cluster() {
  ask_others member list |
    OWN_NAME=$NAME awk -F ', ' -v own_url="${PEER_URLS%%,*}" '{
      name = $3 != "" ? $3 : $1
      if (index("," $4 ",", "," own_url ",")) name = ENVIRON["OWN_NAME"]
      for (i = split($4, urls, ","); i > 0; i--) print name "=" urls[i]
    }' | paste -sd, - | grep .
}

has_joined() {
  own_entry | grep ', started,' || refuse "$NAME has not joined."
}

promote() {
  local entry
  entry=$(own_entry) || return
  [ -n "$entry" ] || refuse "$NAME is not in the member list." || return
  [[ $entry == *', false' ]] || ask_others member promote "${entry%%,*}"
}

quorum_is_lost() {
  local url listening=0 answering=0
  accepted quorum && return
  if find_working; then
    refuse "The cluster has a quorum: ${WORKING[0]} has a leader." \
      "Replace the broken members instead. But if those members started without data," \
      "they are a new cluster: set ACCEPT=quorum on every member, and go on."
    return
  fi
  for url in "${VOTERS[@]}"; do
    listens "$url" || continue
    listening=$((listening + 1))
    read_status "$url" || continue
    answering=$((answering + 1))
  done
  if [ "$answering" = 0 ] && [ $((2 * listening)) -gt "${#VOTERS[@]}" ]; then
    refuse "A majority of the members runs, but none answers etcdctl," \
      "so the cluster may have a quorum."
  fi
}

no_smaller_cluster() {
  find_working || return 0
  [ "$(voter_count "${WORKING[0]}")" = "${#VOTERS[@]}" ] ||
    refuse "${WORKING[0]} runs as a new cluster. Stop it first."
}
