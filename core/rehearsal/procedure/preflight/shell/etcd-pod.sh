# Stopping and starting etcd, which is a static pod.

stop_etcd() {
  stop_pod "$SERVICE" && retry has_stopped
}

start_etcd() {
  start_pod "$SERVICE"
}

log_of_stopping_etcd() {
  echo "journalctl -u kubelet -n 50"
}
