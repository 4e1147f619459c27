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
