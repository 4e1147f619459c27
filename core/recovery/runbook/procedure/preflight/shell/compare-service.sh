# Comparing the member's service, settings and process with the runbook.

# Leaves the settings of the member's service in SETTINGS, for the other comparisons.
compare_service() {
  local service in_use=()
  for service in "${SERVICES[@]}"; do
    is_in_use "$service" && in_use+=("$service")
  done
  [ "${#in_use[@]}" != 0 ] || in_use=("${SERVICES[@]}")
  [ "${#in_use[@]}" = 1 ] || differs service "each of ${in_use[*]} starts $NAME. Remove all but one"
  service=${in_use[0]}
  read_settings "$service"
  REAL_OWNER=$(setting .user)
  if [[ $service == /* ]]; then
    compare manifest "$service" "$SERVICE"
  else
    compare unit "$service" "$SERVICE"
    compare_settings_file "$service"
    compare owner "${REAL_OWNER:-root}" "${OWNER:-root}"
  fi
  compare_member_settings "$service"
  compare_force_new_cluster
  compare_process "$service"
}

# is_in_use SERVICE: whether it is started, starts at boot, or was disabled by stop_etcd.
is_in_use() {
  is_started "$1" || systemctl is-enabled --quiet "$1" 2> /dev/null || [ -e "$WORK/enable-$1" ]
}

compare_settings_file() {
  local unit=$1 found kind file
  found=$(setting .file)
  kind=${found%%=*}
  file=${found#*=}
  if [ -z "$found" ]; then
    differs settings "$unit has no flags and reads no file." \
      "Add EnvironmentFile=$SETTINGS_FILE to it, and create that file"
  elif [ "$kind" = "$SETTINGS_KEY" ] &&
    [[ $file == "$SETTINGS_FILE" || $file -ef $SETTINGS_FILE ]]; then
    report same "$SETTINGS_KEY" "$SETTINGS_FILE"
  else
    differs settings "$found here, but $SETTINGS_KEY=$SETTINGS_FILE in the runbook"
    suggest settings "$found"
  fi
}

compare_member_settings() {
  local service=$1 name peer_urls data_dir client_urls
  name=$(setting name)
  compare name "${name:-default}" "$NAME" "$NAME"
  peer_urls=$(peer_setting)
  compare peer-urls "${peer_urls:-$PEER_URLS}" "$PEER_URLS" "$NAME"
  data_dir=$(setting data-dir)
  if [ -n "$data_dir" ]; then
    compare data-dir "$data_dir" "$DATA_DIR" "$NAME"
  elif [ -d "$DATA_DIR/member" ]; then
    report "not checked" data-dir "$service does not set it, but $DATA_DIR has data"
  else
    differs data-dir "$service does not set it, and $DATA_DIR has no data"
  fi
  compare wal-dir "$(setting wal-dir)" "$WAL_DIR" "$NAME"
  # A client URL that is not advertised is good enough if the member listens there.
  client_urls=$(setting advertise-client-urls)
  if [[ -n $client_urls && ,$client_urls, != *,"$CLIENT_URL",* ]] &&
    ! needs_expansion "$client_urls" && ! listens "$CLIENT_URL"; then
    compare client-url "${client_urls%%,*}" "$CLIENT_URL" "$NAME"
  fi
}

compare_force_new_cluster() {
  [ "$(setting force-new-cluster)" = true ] || return 0
  if [ -e "$WORK/survivor" ]; then
    report unfinished force-new-cluster "it is still set." \
      "Repeat the step that makes the survivor a cluster of one"
  else
    differs force-new-cluster "it is set, so the next start of $NAME removes all other members"
  fi
}

# Sets PIDS. A member that crashes in a loop comes and goes during the comparison, so whatever that
# could cause is observed again before it counts as a difference.
compare_process() {
  local service=$1 pid
  PIDS=$(member_pids "$(peer_setting)" | xargs)
  report found process "${PIDS:-none}"
  for pid in $PIDS; do
    compare_open_database "$pid"
  done
  if [ -n "$PIDS" ]; then
    if ! is_started "$service" && [ -n "$(member_pids)" ]; then
      differs process "$PIDS runs, but $service did not start it"
    fi
  elif [[ $WRONG != *peer-urls* ]] && runs_elsewhere; then
    differs host "$NAME does not run here, but something listens at $PEER_URLS." \
      "Are these the settings of another host?"
  fi
}

compare_open_database() {
  local pid=$1 descriptor file
  for descriptor in "/proc/$pid/fd/"*; do
    [[ -f $descriptor && ! $descriptor -ef $DATA_DIR/member/snap/db ]] || continue
    file=$(readlink "$descriptor")
    if [[ $file == */member/snap/db && $WRONG != *data-dir* ]]; then
      differs data-dir "process $pid has $file open, which is not the database in $DATA_DIR." \
        "Its settings have changed since it started"
    fi
  done
}

runs_elsewhere() {
  local _
  for _ in 1 2 3; do
    listens "${PEER_URLS%%,*}" || return
    [ -z "$(member_pids)" ] || return
  done
}
