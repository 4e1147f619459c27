# Finding out which of the runbook's members this host runs.

# Every manifest and unit that may start etcd.
possible_services() {
  local manifests=/etc/kubernetes/manifests file
  [[ $SERVICE != /* ]] || manifests=${SERVICE%/*}
  printf '%s\n' "$SERVICE"
  grep -ls etcd /etc/kubernetes/manifests/* "$manifests"/*
  grep -lsE '^ *ExecStart=.*etcd' /{etc,run,lib,usr/lib}/systemd/system/*.service |
    while read -r file; do
      # A link is another name of the same unit.
      [ -L "$file" ] || basename "$file" .service
    done
}

# settings_match FACT: whether the settings that were read last are those of the selected member.
settings_match() {
  case $1 in
    peer-urls) [ "$(peer_setting)" = "$PEER_URLS" ] ;;
    name) [ "$(setting name)" = "$NAME" ] ;;
    host) [ "$(uname -n)" = "$HOST" ] && [ -n "$(setting data-dir)" ] ;;
  esac
}

# Selects this host's member, and sets SERVICES to the manifests and units that start it. Peer URLs
# are tried first, because the members of an events cluster on the same hosts may share the names.
find_member() {
  local candidates service fact number
  mapfile -t candidates < <(possible_services | sort -u)
  for fact in peer-urls name host; do
    for number in $(seq "$MEMBER_COUNT"); do
      use_member "$number"
      SERVICES=()
      for service in "${candidates[@]}"; do
        read_settings "$service"
        settings_match "$fact" && SERVICES+=("$service")
      done
      [ "${#SERVICES[@]}" = 0 ] || return 0
    done
  done
  for service in "${candidates[@]}"; do
    read_settings "$service"
    [ -n "$(setting data-dir)" ] || continue
    report "not listed" "$service" "$(setting name), $(peer_setting)"
  done
  return 1
}
