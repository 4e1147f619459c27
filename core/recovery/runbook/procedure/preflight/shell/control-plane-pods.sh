# The control plane, which consists of static pods.

# control_plane start|stop: does not verify the result.
control_plane() {
  local component pids
  for component in kube-apiserver kube-controller-manager kube-scheduler; do
    case $1 in
      start) start_pod "/etc/kubernetes/manifests/$component.yaml" ;;
      stop) stop_pod "/etc/kubernetes/manifests/$component.yaml" ;;
      *) refuse "Usage: control_plane start|stop" ;;
    esac || return
  done
  [ "$1" = stop ] || return 0
  mapfile -t pids < <(pgrep -f "$CONTROL_PLANE_PROCESSES")
  end_lingering KILL "${pids[@]}"
}

log_of_stopping_control_plane() {
  echo "journalctl -u kubelet -n 50"
}

log_of_api_server() {
  echo "tail -n 50 /var/log/pods/kube-system_kube-apiserver-*/kube-apiserver/*.log"
}
