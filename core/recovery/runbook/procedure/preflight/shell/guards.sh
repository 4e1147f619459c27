# Refusals. A check is written `CONDITION || refuse "REASON" || return`. No function calls `exit` or
# sets a shell option, because they all run in the operator's own shell.

refuse() {
  echo "REFUSED:" "$@" >&2
  return 1
}

# accepted NAME: whether the operator has chosen to go on despite this finding.
accepted() {
  [[ " ${ACCEPT:-} " == *" $1 "* ]]
}

has_role() {
  [[ " $ROLES " == *" $1 "* ]]
}

# checked RUNBOOK_ID ROLE [renewal]: begins every block, so that it runs only where it is meant to.
checked() {
  local runbook=$1 role=$2 purpose=${3:-}
  [ "${PASSED:-}" = "$runbook" ] ||
    refuse "The preflight of this runbook has not passed in this shell." || return
  has_role "$role" ||
    refuse "This block is for a $role host, and this host is: $ROLES." || return
  if [ -n "$EXPIRED" ] && [ "$purpose" != renewal ]; then
    refuse "Renew the expired certificates first, and run the preflight again."
  fi
}
