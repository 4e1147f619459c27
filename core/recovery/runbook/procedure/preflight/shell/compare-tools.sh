# Checking the tools, the client's certificate files, and the free space.

compare_tools() {
  compare_tool etcdctl
  [ "$RESTORE_TOOL" = etcdctl ] || compare_tool "$RESTORE_TOOL"
  compare_client_file cacert "${ETCDCTL_CACERT:-}" trusted-ca-file
  compare_client_file cert "${ETCDCTL_CERT:-}" cert-file
  compare_client_file key "${ETCDCTL_KEY:-}" key-file
  if [ -e "$WORK/recovery" ]; then
    report unfinished recovery "the data from before it is member$(cat "$WORK/recovery")"
  else
    compare_space "$DATA_DIR"
    compare_space "$WORK"
  fi
}

# tool_version TOOL: prints nothing if the tool is not installed.
tool_version() {
  rest_of_line "$1 version: " "$("$1" version 2> /dev/null)"
}

compare_tool() {
  local tool=$1 version
  version=$(tool_version "$tool")
  if is_suitable "$tool" "$version"; then
    report same "$tool" "$version"
  else
    differs "$tool" "${version:-not installed} here. Install a release of $VERSION," \
      "$OLDEST_TOOL or later: see \"Get etcd's tools\" in the runbook"
  fi
}

# A restore needs a release that can bump the revision.
is_suitable() {
  local tool=$1 version=$2 older
  [[ $version == "$VERSION".* ]] || return
  [ "$tool" = "$RESTORE_TOOL" ] || return 0
  older=$(printf '%s\n' "$OLDEST_TOOL" "$version" | sort -V | head -1)
  [ "$older" = "$OLDEST_TOOL" ]
}

# compare_client_file FACT FILE SETTING: the setting names the file that etcd itself uses.
compare_client_file() {
  local fact=$1 file=$2 etcd_file
  [[ -n $file && ! -r $file ]] || return 0
  etcd_file=$(setting "$3")
  differs "$fact" "$file does not exist." \
    "${etcd_file:+etcd itself uses $etcd_file. }etcdctl needs such a file"
  suggest "$fact" "$NAME:$fact=${etcd_file:-PATH}"
}

# A recovery keeps the backup and the restored copy, and needs one more copy while a restore or a
# defragmentation runs.
compare_space() {
  local directory=$1 bytes needed free
  bytes=$(stat -c %s "$DATA_DIR/member/snap/db" 2> /dev/null)
  [ "${bytes:-0}" -gt "$BACKUP_BYTES" ] || bytes=$BACKUP_BYTES
  needed=$((3 * bytes / 1048576 + 150))
  until [ -d "$directory" ]; do
    directory=$(dirname "$directory")
  done
  free=$(df -Pm "$directory" | awk 'NR == 2 { print $4 }')
  if [ "$free" -gt "$needed" ]; then
    report enough space "$free MiB in $directory"
  else
    differs space "$free MiB in $directory, but $needed MiB are needed"
  fi
}
