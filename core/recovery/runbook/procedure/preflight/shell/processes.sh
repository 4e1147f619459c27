# Observing whether etcd runs.

# member_pids [PEER_URLS]: the processes that have this member's database open, and any etcd with
# its peer URLs.
member_pids() {
  local peer_urls=${1:-$PEER_URLS} descriptor pid
  {
    for descriptor in /proc/[0-9]*/fd/*; do
      [ "$descriptor" -ef "$DATA_DIR/member/snap/db" ] || continue
      pid=${descriptor#/proc/}
      echo "${pid%%/*}"
    done
    for pid in $(pgrep -x etcd); do
      read_settings "$pid"
      [ "$(peer_setting)" != "$peer_urls" ] || echo "$pid"
    done
  } 2> /dev/null | sort -u
}

# is_started SERVICE: whether the manifest is in place, or the unit is active.
is_started() {
  if [[ $1 == /* ]]; then
    [ -e "$1" ]
  else
    systemctl show -p ActiveState "$1" | grep -qvE '=(inactive|failed)$'
  fi
}

# A unit that does not exist is inactive too, so only the processes show that etcd has stopped.
has_stopped() {
  local pids
  pids=$(member_pids "$PEER_URLS" | xargs)
  [ -z "$pids" ] ||
    refuse "etcd has not stopped: process $pids runs, or has $DATA_DIR/member/snap/db open." ||
    return
  if is_started "$SERVICE"; then
    refuse "etcd has not stopped for good: its unit is active, or its manifest is in place" \
      "($SERVICE)."
  fi
}

# These two do nothing on a host without a control plane.
stop_control_plane() {
  has_role control-plane || return 0
  control_plane stop && retry control_plane_has_stopped
}

start_control_plane() {
  has_role control-plane || return 0
  control_plane start && retry api_server_is_ready
}
