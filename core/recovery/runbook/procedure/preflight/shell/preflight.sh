# Compares this host with the runbook, and changes nothing on it. It must pass in every state that
# an incident or a procedure leaves, because it runs again in each new shell.
preflight() {
  PASSED=""
  WRONG=""
  FIXES=""
  EXPIRED=""
  [ "$(id -u)" = 0 ] || refuse "Run this as root." || return
  command -v pgrep > /dev/null || refuse "This needs pgrep." || return
  if find_member; then
    ROLES="member $ROLES"
    list_data_directories
    configure_etcdctl
    compare_service
    compare_tools
    compare_members
  elif [ "$HAS_HOSTS_WITHOUT_MEMBER" = true ]; then
    ROLES=control-plane
    report found member "none on this host"
  else
    ROLES=""
    differs members "no unit or manifest on this host starts one of $INITIAL_CLUSTER"
  fi
  [ -z "$CONTROL_PLANE" ] || compare_control_plane
  if [ -n "$FIXES" ]; then
    echo "If the runbook is wrong, run this where the backup is, and use the new files:"
    printf '  %s\n' "$REGENERATE$FIXES"
  fi
  [ -z "$WRONG" ] || refuse "This host differs from the runbook in:$WRONG." || return
  if [ -n "$EXPIRED" ]; then
    report EXPIRED certificate "$EXPIRED. Renew it before you follow any other procedure"
  fi
  # shellcheck disable=SC2034 # `checked` reads it.
  PASSED=$RUNBOOK
}

# Sets DATA to the directories that hold the member's data.
list_data_directories() {
  DATA=("$DATA_DIR/member")
  if [[ -n $WAL_DIR && $WAL_DIR != "$DATA_DIR/member"/* ]]; then
    DATA+=("$WAL_DIR")
  fi
}

# Points etcdctl at this host's member. It refuses a flag whose variable is set too.
configure_etcdctl() {
  unset ETCDCTL_API ETCDCTL_COMMAND_TIMEOUT ETCDCTL_WRITE_OUT
  export ETCDCTL_ENDPOINTS=$CLIENT_URL ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
  [ -n "$ETCDCTL_CACERT" ] || unset ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
}
