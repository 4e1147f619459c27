# Stopping and starting etcd, which is a static pod.

stop_etcd() {
  local pid pids=()
  stop_pod "$SERVICE" || return
  # Another program that has the database open, such as a backup, is not ours to stop.
  for pid in $(member_pids "$PEER_URLS"); do
    ! pgrep -x etcd | grep -qx "$pid" || pids+=("$pid")
  done
  end_lingering TERM "${pids[@]}"
  retry has_stopped
}

# A kubelet that did not stop the old pod would never start a changed one. Its restart also ends
# the back-off of a member that was crashing, which can last five minutes. Containers keep running.
start_etcd() {
  [ ! -e "$SERVICE" ] || return 0
  start_pod "$SERVICE" || return
  ! is_started kubelet || systemctl restart kubelet
}

log_of_stopping_etcd() {
  echo "journalctl -u kubelet -n 50"
}
