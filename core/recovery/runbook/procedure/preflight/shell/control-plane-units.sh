# The control plane, which consists of systemd units.

# control_plane start|stop
control_plane() {
  local options=("$1")
  # An API server without etcd can take a minute to stop, during which systemctl would say nothing.
  [ "$1" != stop ] || options+=(--no-block)
  systemctl "${options[@]}" kube-apiserver || return
  # These two need not run on every host that has an API server.
  systemctl "${options[@]}" kube-controller-manager kube-scheduler || true
}

log_of_stopping_control_plane() {
  log_of_api_server
}

log_of_api_server() {
  echo "journalctl -u kube-apiserver -n 50"
}
