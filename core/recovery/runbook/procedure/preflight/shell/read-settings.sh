# Reading the real settings of a program.

# manifest_file PATH: where this manifest is now, whether its pod is started or stopped.
manifest_file() {
  if [ -e "$1" ]; then
    echo "$1"
  else
    echo "${1%/*}.stopped/${1##*/}"
  fi
}

# read_settings SOURCE: sets SETTINGS. A source is a process ID, the path of a manifest, or a unit.
read_settings() {
  local kind=unit
  if [[ $1 =~ ^[0-9]+$ ]]; then
    kind=process
  elif [[ $1 == /* ]]; then
    kind=manifest
  fi
  SETTINGS=$(print_source "$kind" "$1" 2> /dev/null | parse_settings "$kind" "$1")
}

print_source() {
  local kind=$1 source=$2
  case $kind in
    process)
      tr '\0' '\n' < "/proc/$source/cmdline" | sed 's/^/ARG /'
      tr '\0' '\n' < "/proc/$source/environ" | sed 's/^/ENV /'
      ;;
    manifest) cat "$(manifest_file "$source")" ;;
    unit) systemctl cat "$source" ;;
  esac
}

# rest_of_line PREFIX TEXT: what follows the prefix, in the first line that begins with it.
rest_of_line() {
  local prefix=$'\n'$1 text=$'\n'$2
  [[ $text == *"$prefix"* ]] || return 0
  text=${text#*"$prefix"}
  printf '%s\n' "${text%%$'\n'*}"
}

# setting NAME: one value of the settings that were read last.
setting() {
  rest_of_line "$1=" "${SETTINGS:-}"
}

# The advertised peer URLs, sorted like PEER_URLS.
peer_setting() {
  local urls
  urls=$(setting initial-advertise-peer-urls)
  [[ $urls != *,* ]] || urls=$(tr , '\n' <<< "$urls" | LC_ALL=C sort | paste -sd, -)
  printf '%s\n' "$urls"
}
