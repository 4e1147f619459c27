# Stopping and starting etcd, which is a systemd unit. The unit is disabled while it is stopped,
# because a reboot in the middle of a recovery could bootstrap an empty cluster.

stop_etcd() {
  if systemctl is-enabled --quiet "$SERVICE"; then
    make_work_directory || return
    touch "$WORK/enable-$SERVICE" || return
    systemctl disable "$SERVICE" || return
  fi
  systemctl stop "$SERVICE" && retry has_stopped
}

start_etcd() {
  if [ -e "$WORK/enable-$SERVICE" ]; then
    systemctl enable "$SERVICE" || return
    rm "$WORK/enable-$SERVICE" || return
  fi
  # A unit that has crashed too often does not start until its failure is reset.
  systemctl reset-failed "$SERVICE" 2> /dev/null
  # etcd is not ready until a majority runs, so this must not wait.
  systemctl start --no-block "$SERVICE"
}

log_of_stopping_etcd() {
  echo "$ETCD_LOG"
}
