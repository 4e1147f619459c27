# Stopping and starting a static pod.

# stop_pod MANIFEST: moves it to a directory next to its own. The kubelet would still run a renamed
# file in the same directory.
stop_pod() {
  local stopped_directory=${1%/*}.stopped
  mkdir -p "$stopped_directory" || return
  [ ! -e "$1" ] || mv "$1" "$stopped_directory/"
}

start_pod() {
  [ -e "$1" ] || mv "$(manifest_file "$1")" "$1"
}

# end_lingering SIGNAL PID...: signals the processes of stopped pods that still run after ten
# seconds. In an incident, the kubelet may not stop them: an API server without etcd blocks it for
# minutes, and if it has started while no API server answered, it stops no pod at all.
end_lingering() {
  local signal=$1 deadline=$((SECONDS + 10)) pid
  is_started kubelet || return 0
  for pid in "${@:2}"; do
    # This spares the control planes of hosted clusters, whose pods have their own network.
    while [ "/proc/$pid/ns/net" -ef /proc/self/ns/net ]; do
      if [ "$SECONDS" -ge "$deadline" ]; then
        echo "Process $pid, $(cat "/proc/$pid/comm"), still runs. Sending SIG$signal."
        kill "-$signal" "$pid"
        break
      fi
      sleep 0.5
    done 2> /dev/null
  done
  return 0
}
