# Reporting the comparison. The facts have the names that `backup rehearse --set` takes.

# report VERDICT FACT TEXT...
report() {
  printf '%-12s %s: %s\n' "$1" "$2" "${*:3}"
}

# differs FACT TEXT...: makes the preflight fail, unless ACCEPT names the fact.
differs() {
  if accepted "$1"; then
    report accepted "$@"
  else
    report DIFFERS "$@"
    WRONG+=" $1"
  fi
}

# suggest FACT KEY=VALUE: adds an option to the command that corrects the runbook.
suggest() {
  accepted "$1" || FIXES+=" --set $(printf %q "$2")"
}

# compare FACT HERE IN_RUNBOOK [MEMBER]
compare() {
  local fact=$1 here=$2 in_runbook=$3 member=${4:-}
  if [ "$here" = "$in_runbook" ]; then
    report same "$fact" "${here:-none}"
  elif needs_expansion "$here"; then
    report "not checked" "$fact" "$here is known only at run time"
  else
    differs "$fact" "${here:-none} here, but ${in_runbook:-none} in the runbook"
    suggest "$fact" "${member:+$member:}$fact=$here"
  fi
}

# A manifest can refer to a variable that the kubelet sets, such as $(POD_IP).
needs_expansion() {
  [[ $1 == *"\$("* ]]
}
