# Waiting.

# retry COMMAND...: repeats the command until it succeeds, for PATIENCE seconds at most. A wait of
# more than a few seconds reports its progress.
retry() {
  local patience=${PATIENCE:-120} started=$SECONDS next_report=5 waited output
  until output=$("$@" 2>&1); do
    waited=$((SECONDS - started))
    output=${output//REFUSED: /}
    if [ "$waited" -ge "$patience" ]; then
      [[ $output != *$'\n'* ]] || echo "${output%$'\n'*}" >&2
      echo "TIMEOUT: Waited $waited s for $(awaited_state "$@"). $(last_line "$output")" >&2
      advise_after_timeout "$1" "$patience" >&2
      return 1
    fi
    if [ "$waited" -ge "$next_report" ]; then
      echo "Waiting for $(awaited_state "$@") ($waited of $patience s). $(last_line "$output")" >&2
      next_report=$((waited + 10))
    fi
    sleep 0.5
  done
  [ -z "$output" ] || echo "$output"
}

last_line() {
  local line=${1##*$'\n'}
  echo "${line:0:200}"
}

# awaited_state COMMAND...: completes "Waiting for".
awaited_state() {
  case $1 in
    has_stopped) echo "etcd to stop" ;;
    works) echo "the member to work" ;;
    leave) echo "the cluster to remove $NAME" ;;
    add_learner) echo "the cluster to add $NAME" ;;
    has_joined) echo "$NAME to join" ;;
    promote) echo "$NAME to catch up" ;;
    cluster_is_whole) echo "all members to agree" ;;
    control_plane_has_stopped) echo "the control plane to stop" ;;
    api_server_is_ready) echo "the API server to be ready" ;;
    *) echo "\"$*\" to succeed" ;;
  esac
}

advise_after_timeout() {
  local check=$1 patience=$2 log=$ETCD_LOG
  # The block that adds a member refuses while that member runs.
  case $check in
    has_joined) echo "It may only be slow. To try again, run stop_etcd, then paste the block." ;;
    promote) echo "It may only be slow. To go on waiting, run: retry promote && echo OK" ;;
    *) echo "It may only be slow. To go on waiting, paste the block again." ;;
  esac
  echo "To wait longer, first run: PATIENCE=$((patience < 300 ? 600 : 2 * patience))"
  case $check in
    has_stopped) log=$(log_of_stopping_etcd) ;;
    control_plane_has_stopped) log=$(log_of_stopping_control_plane) ;;
    api_server_is_ready) log=$(log_of_api_server) ;;
  esac
  echo "If nothing changes, read the log: $log"
}
