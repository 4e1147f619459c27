/**
 * The functions of an undo script for Kubernetes. They need only a POSIX shell and kubectl. Values reach kubectl through
 * printf, which is built into the shell, so no value is in a process's arguments.
 */
import { FIELD_MANAGER } from "./ownership.ts";

/** A raw template has no escape for the start of a parameter expansion. */
const DOLLAR = "$";

export const SCRIPT_FUNCTIONS = String.raw`dry= back= context= failures=0 restored= references=
while [ $# -gt 0 ]; do
  case $1 in
    --dry-run) dry=--dry-run=server ;;
    --take-back) back=yes ;;
    --context=?*) context=$1 ;;
    --context) context=--context=${DOLLAR}{2:?needs a name}; shift ;;
    *) echo "Usage: sh $0 [--dry-run] [--take-back] [--context NAME]" >&2; exit 2 ;;
  esac
  shift
done

# Each step begins with the object: its description, its namespace, and TYPE/NAME.
on() { label=$1 namespace=$2 object=$3; }
k() { kubectl ${DOLLAR}{context:+"$context"} --namespace="$namespace" "$@"; }
field() { k get "$object" --ignore-not-found -o "jsonpath=$1"; }
say() { printf '%s: %s\n' "$label" "$1"; }
did() { if [ -n "$dry" ]; then say "would be $1 (server dry run)"; else say "$1"; fi; }
fail() { say "NOT DONE: $1" >&2; failures=$((failures + 1)); return 1; }
patch() {
  type=$1 body=$2; shift 2
  printf %s "$body" | k patch "$object" --type="$type" --patch-file=/dev/stdin --field-manager=${FIELD_MANAGER} "$@" 2>&1
}
holds() { patch json "[$1]" --dry-run=server > /dev/null; }
send() { printf %s "$1" | k create --field-manager=${FIELD_MANAGER} $2 -f - 2>&1; }
moved_on="it has changed since the copy, so it is left as it is"

# The UID of kube-system, which identifies a cluster.
cluster() {
  on "the cluster" "" namespaces/kube-system
  if ! uid=$(field '{.metadata.uid}' 2>&1); then
    case $uid in
      *Forbidden*) say "not checked whether it is the cluster of the copy, because you cannot read kube-system" ;;
      *) fail "$uid"; exit 1 ;;
    esac
  else
    case $uid in
      *"$1"*) ;;
      *) fail "kubectl does not point to the cluster of the copy. Set KUBECONFIG, or add --context NAME."; exit 1 ;;
    esac
  fi
}

# The tests before, the changes, the tests after, and the changes that return the fields to their managers.
revert() {
  case $dry$restored in --dry-run*"<$namespace/$object>"*) say "not checked, because it does not exist yet"; return ;; esac
  if output=$(patch json "[$1,$2]" $dry); then
    did "$5"
    [ -z "$dry" ] || return 0
    holds "$3" || say "CHECK IT: a webhook or a controller has already changed these fields again" >&2
    [ -z "$4" ] || output=$(patch json "[$4]") ||
      fail "its fields are not back with their managers, so the next server-side apply may conflict: $output"
  elif holds "$3"; then say "already $5"
  elif holds "" && ! holds "$1"; then fail "$moved_on"
  else fail "$output"
  fi
}

# The object; the patch with its last-applied annotation and its managers; "needed" if any object of that name will do;
# and for a Service, the object with its earlier addresses, which another Service may have by now.
create() {
  result=created
  if { [ -n "$4" ] && output=$(send "$4" $dry); } || { result="created${DOLLAR}{4:+ with new addresses}"; output=$(send "$1" $dry); }; then
    if [ -z "$dry" ] && [ -n "$2" ] && ! output=$(patch merge "$2"); then
      fail "it is created, but the next apply may keep removed fields or conflict: $output"
    else did "$result"
    fi
  elif state=$(field '{.metadata.name}/{.metadata.deletionTimestamp}' 2> /dev/null) && [ -n "$state" ]; then
    case $state in */?*) fail "its deletion has not finished. Run the script again when it is gone."; return ;; esac
    [ "$3" = needed ] && { say "already exists"; return; }
    case $(patch merge "$1" --dry-run=server; [ -z "$4" ] || patch merge "$4" --dry-run=server) in
      *"(no change)"*) say "already exists" ;;
      # Such a namespace or definition can still take its objects, so the script goes on.
      *) fail "it exists again, with other content, so it is left as it is"; return 0 ;;
    esac
  else
    case $dry$output in
      --dry-run*'namespaces "'*'" not found'* | --dry-run*"no matches for kind"*)
        say "not checked, because its namespace or its definition does not exist yet" ;;
      *) fail "$output"; return ;;
    esac
  fi
  restored="$restored <$namespace/$object>"
}

# The name of the definition, and its plural. A wait for a condition fails until the names are accepted.
served() {
  [ -z "$dry" ] || return 0
  output=$(k wait "$object" --for="jsonpath={.status.acceptedNames.plural}=$1" 2>&1) &&
    output=$(k wait "$object" --for=condition=established 2>&1) || fail "$output"
}

# The tests, the object's URL, and the propagation policy.
delete() {
  version=$(field '{.metadata.resourceVersion}/{.metadata.deletionTimestamp}' 2> /dev/null) ||
    { fail "$(field '{.metadata.name}' 2>&1)"; return; }
  case $version in "" | */?*) say "already deleted"; return ;; esac
  output=$(patch json "[]" --dry-run=server) || { fail "$output"; return; }
  holds "$1" || { fail "$moved_on"; return; }
  options="\"propagationPolicy\":\"$3\",\"preconditions\":{\"resourceVersion\":\"${DOLLAR}{version%/}\"}${DOLLAR}{dry:+,\"dryRun\":[\"All\"]}"
  if output=$(printf '{%s}' "$options" | k delete --raw "$2" -f - 2>&1); then did deleted; else fail "$output"; fi
}

# The arguments of delete, and then those of create. Nothing is deleted unless the new object is valid.
replace() {
  if holds "$1"; then
    output=$(send "$4" --dry-run=server)
    case $output in *"already exists"*) ;; *) fail "$output"; return ;; esac
    delete "$1" "$2" "$3" || return
    [ -z "$dry" ] || { did created; return; }
    k wait "$object" --for=delete --timeout=120s > /dev/null 2>&1
  fi
  create "$4" "$5"
}

# Takes an object from its deleted owner, if the object still exists.
rescue() { [ -n "$dry" ] || patch json "[$1]" > /dev/null; }

# An owner has a new UID if it was created again. Its namespace, its TYPE/NAME, and the reference without a UID.
owner() {
  uid=$(namespace=$1 object=$2; field '{.metadata.uid}/{.metadata.deletionTimestamp}' 2> /dev/null)
  case $uid in ?*/) references="${DOLLAR}{references:+$references,}{\"uid\":\"${DOLLAR}{uid%/}\",$3}" ;; esac
}
adopt() {
  list=$references references=
  case $restored in *"<$namespace/$object>"*) ;; *) return ;; esac
  [ -z "$dry" ] && [ -z "$(field '{.metadata.ownerReferences}')" ] || return 0
  [ -n "$list" ] || { say "has no owner, because its owner does not exist"; return; }
  path='"path":"/metadata/ownerReferences"'
  output=$(patch json "[{\"op\":\"test\",$path,\"value\":null},{\"op\":\"add\",$path,\"value\":[$list]}]") || fail "$output"
}

finish() {
  [ "$failures" -gt 0 ] || exit 0
  echo "Steps that were not done: $failures. It is safe to run the script again." >&2
  echo "If an object has changed since the copy, make a new copy, and plan the undo again." >&2
  exit 1
}
`;
