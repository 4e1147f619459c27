# Observing the control plane.

# This matches command lines: the kernel keeps only 15 characters of a name, and Calico's
# kube-controllers begins with the same ones as kube-controller-manager.
CONTROL_PLANE_PROCESSES='^([^ ]*/)?kube-(apiserver|controller-manager|scheduler)( |$)'

control_plane_has_stopped() {
  local processes
  processes=$(pgrep -lf "$CONTROL_PLANE_PROCESSES" | xargs)
  [ -z "$processes" ] || refuse "These processes still run: $processes."
}

# api_server_url PID: its own address, because a kubeconfig leads to any server of a load balancer.
api_server_url() {
  local address port
  read_settings "$1"
  port=$(setting secure-port)
  address=$(setting bind-address)
  case $address in
    '' | 0.0.0.0 | ::) address=$(setting advertise-address) ;;
  esac
  [[ $address != *:* ]] || address="[$address]"
  [ -z "$address$port" ] || echo "https://${address:-localhost}:${port:-6443}"
}

# Whether this host's own API server answers /readyz. If nothing can ask, it says so and succeeds.
api_server_is_ready() {
  local pid url http_status kubeconfig=/etc/kubernetes/admin.conf
  pid=$(pgrep -x kube-apiserver | head -1)
  [ -n "$pid" ] || refuse "No API server runs on this host." || return
  url=$(api_server_url "$pid")
  if [ -z "$url" ]; then
    grep -qsa kube-apiserver "/proc/$pid/cmdline" || refuse "The API server has exited." || return
    echo "Not checked: whether the API server is ready. Its flags have no address or port."
    return
  fi
  if command -v curl > /dev/null; then
    # Like the kubelet's probe, this sends no credentials and does not verify the certificate.
    http_status=$(curl --silent --insecure --globoff --noproxy '*' --max-time 5 \
      --output /dev/null --write-out '%{http_code}' "$url/readyz")
    case $http_status in
      200) return 0 ;;
      401 | 403) ;; # Anonymous requests are turned off.
      000) refuse "$url does not answer." || return ;;
      *) refuse "$url/readyz answers with the status $http_status." || return ;;
    esac
  fi
  if [ -e "$kubeconfig" ] && command -v kubectl > /dev/null; then
    kubectl --kubeconfig="$kubeconfig" --server="$url" --request-timeout=5s \
      get --raw /readyz > /dev/null
  else
    echo "Not checked: whether the API server is ready. That needs curl and anonymous access to" \
      "$url/readyz, or kubectl and $kubeconfig."
  fi
}

compare_control_plane() {
  local form=""
  if [ -e "$(manifest_file /etc/kubernetes/manifests/kube-apiserver.yaml)" ]; then
    form=static-pods
  elif systemctl cat kube-apiserver &> /dev/null; then
    form=units
  fi
  if has_role control-plane && [ -n "$form" ]; then
    compare control-plane "$form" "$CONTROL_PLANE"
  elif has_role control-plane; then
    differs control-plane-hosts "this host has no manifest or unit named kube-apiserver." \
      "Give the hosts that have one in place of HOSTS"
    suggest control-plane-hosts control-plane-hosts=HOSTS
  elif [ -n "$form" ]; then
    differs control-plane-hosts "this host has an API server, which the runbook lacks." \
      "Give all such hosts in place of HOSTS"
    suggest control-plane-hosts control-plane-hosts=HOSTS
  fi
}
