/**
 * The functions of an undo script for Kubernetes. They need only a POSIX shell and kubectl. Values reach kubectl through
 * printf, which is built into the shell, so no value is in a process's arguments.
 */
import { FIELD_MANAGER } from "./ownership.ts";

/** A raw template has no escape for the start of a parameter expansion. */
const DOLLAR = "$";

export const SCRIPT_FUNCTIONS = String.raw`# kubectl for Windows has no /dev/stdin, and these shells rewrite the URLs in its arguments.
case $(uname -s) in
  MINGW* | MSYS* | CYGWIN*) echo "Nothing was changed: this script cannot work in Git Bash or Cygwin. Run it in WSL." >&2; exit 1 ;;
esac

dry= back= unverified= context= failures=0 restored= references=
while [ $# -gt 0 ]; do
  case $1 in
    --dry-run) dry=--dry-run=server ;;
    --take-back) back=yes ;;
    --unverified-cluster) unverified=yes ;;
    --context=?*) context=$1 ;;
    --context) context=--context=${DOLLAR}{2:?needs a name}; shift ;;
    *) echo "Usage: sh $0 [--dry-run] [--take-back] [--context NAME] [--unverified-cluster]" >&2; exit 2 ;;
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

# Objects of the copy, each as its namespace, TYPE/NAME and UID. No other cluster has any of these UIDs.
cluster() {
  label="the cluster" why="you cannot read any object that identifies it, or those objects have been replaced"
  while [ $# -gt 0 ]; do
    namespace=$1 object=$2
    if uid=$(field '{.metadata.uid}' 2>&1); then
      case $uid in *"$3"*) return ;; esac
      if [ "$object" = namespaces/kube-system ]; then
        fail "kubectl does not point to the cluster of the copy. Set KUBECONFIG, or add --context NAME."; exit 1
      fi
      why="the objects that you can read are not those of the copy, so this is probably another cluster"
    else
      case $uid in *Forbidden* | *"have a resource type"*) ;; *) fail "$uid"; exit 1 ;; esac
    fi
    shift 3
  done
  [ -z "$unverified" ] || { say "not verified: $why"; return; }
  fail "it cannot be verified: $why."
  echo "Nothing was changed. Set KUBECONFIG, or add --context NAME. If you are sure of the cluster, add --unverified-cluster." >&2
  exit 1
}

# The namespace and TYPE/NAME of an object to which the step adds a reference.
needs() {
  case $dry$restored in --dry-run*"<$1/$2>"*) return ;; esac
  found=$(namespace=$1 object=$2; field '{.metadata.name}' 2> /dev/null) || return 0
  [ -n "$found" ] || fail "it needs $2, which does not exist"
}

# A JSONPath in a workload, the workloads to skip, and values. Sets users to the workloads that have one of those values.
find_users() {
  template="jsonpath={range .items[*]}{.kind}/{.metadata.name} $1 {'\n'}{end}" skipped=$2; shift 2
  output=$(k get deployments.apps,statefulsets.apps,daemonsets.apps,cronjobs.batch -o "$template" 2>&1) ||
    { fail "the workloads that may use it cannot be listed: $output"; return; }
  users=$(printf '%s\n' "$output" | while read -r user values; do
    case " $skipped " in (*" $user "*) continue ;; esac
    for value; do case " $values " in (*" $value "*) printf ' %s' "$user"; break ;; esac; done
  done)
}

# Where a pod template would name the object, and the workloads whose steps a dry run has only tried.
unused() {
  find_users "$1" "${DOLLAR}{dry:+$2}" "${DOLLAR}{object#*/}" || return
  [ -z "$users" ] || fail "these still use it, so it is kept:$users"
}

# The arguments of find_users, for the keys that a step removes.
keys_unused() {
  find_users "$@" || return
  [ -z "$users" ] || fail "these still use a key that it would lose, so it is left as it is:$users"
}

# The name of a Helm release, and the records that it may have, each with the times in its labels.
same_release() {
  template="jsonpath={range .items[*]}<{.metadata.name} {.metadata.labels.createdAt} {.metadata.labels.modifiedAt}>{'\n'}{end}"
  records=$(k get "${DOLLAR}{object%/*}" -l "owner=helm,name=$1" -o "$template" 2>&1) || { fail "$records"; return; }
  other=$(printf '%s\n' "$records" | while read -r record; do
    case $record in ("<"*) case $2 in (*"$record"*) ;; (*) echo "$record" ;; esac ;; esac
  done)
  [ -z "$other" ] || fail "Helm has written the release $1 since the copy, so its records are left as they are"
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
  uid=$(field '{.metadata.uid}' 2> /dev/null)
  case $(k get --raw "$2" 2> /dev/null) in
    *"\"$uid\""*) ;;
    *) fail "kubectl would send the deletion to another URL. If the server's URL has a path, use kubectl 1.34 or later."; return ;;
  esac
  options="\"propagationPolicy\":\"$3\",\"preconditions\":{\"uid\":\"$uid\",\"resourceVersion\":\"${DOLLAR}{version%/}\"}${DOLLAR}{dry:+,\"dryRun\":[\"All\"]}"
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
  echo "If an object has changed since the copy, make a new copy, and plan the undo again. If a step is forbidden, ask for those rights." >&2
  exit 1
}
`;
