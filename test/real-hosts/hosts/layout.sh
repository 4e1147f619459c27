# The names and addresses that the scripts share. No route leads out of this network.
# shellcheck shell=bash disable=SC2034

HOSTS=(cp1 cp2 cp3)
LOAD_BALANCER=10.77.0.10
CONTROLLERS=(cpu cpuacct cpuset memory devices freezer blkio pids systemd unified)

address_of() { echo "10.77.0.1${1#cp}"; }

# is_running DIR: whether the process that holds this cluster's namespaces exists, and has left its parent's network.
is_running() {
  local pid
  [ -s "$1/network.pid" ] && pid=$(<"$1/network.pid") &&
    [[ $(tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline") == "unshare "*"/run-network $1 " ]] &&
    [ -e "$1/network.ready" ]
}
