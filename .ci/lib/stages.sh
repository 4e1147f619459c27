# Runs named stages for .ci/run and .ci/nightly. Every stage runs and reports, even if an earlier one failed.
# shellcheck shell=bash

stage_names=()
declare -A stage_descriptions stage_commands stage_in_background

# stage [--background] NAME DESCRIPTION COMMAND: defines a stage. COMMAND is a line of shell, run with `set -e`.
# When all stages run, one with --background runs in parallel with the later ones, and its output follows theirs.
stage() {
  if [ "$1" = --background ]; then
    shift
    stage_in_background[$1]=1
  fi
  stage_names+=("$1")
  stage_descriptions[$1]=$2
  stage_commands[$1]=$3
}

list_stages() {
  local name
  for name in "${stage_names[@]}"; do printf '%-18s %s\n' "$name" "${stage_descriptions[$name]}"; done
}

# cannot_run REASON: ends a stage that this computer cannot run. The stage fails, because it has checked nothing.
cannot_run() {
  echo "stage not run: $1"
  exit 1
}

usage_error() {
  echo "$0: $1" >&2
  exit 2
}

# run_stage NAME[:K/N] RECORD: runs one stage, and saves its output in RECORD.log and its status and time in RECORD.
run_stage() {
  local started=$SECONDS
  echo "=== $1: ${stage_descriptions[${1%%:*}]}"
  # Not in a condition or an `||` list, where bash would ignore `set -e`.
  (
    set -e
    [[ $1 != *:* ]] || export SHARD=${1#*:}
    eval "${stage_commands[${1%%:*}]}"
  ) </dev/null 2>&1 | tee "$2.log"
  echo "${PIPESTATUS[0]} $((SECONDS - started))" >"$2"
}

# summarize DIRECTORY NAME...: prints a row for each stage and the total of their tests. Fails if a stage failed.
summarize() {
  local records=$1 index=0 name status seconds counts passed failed skipped result
  local all_passed=0 all_failed=0 all_skipped=0 row='%-22s %-7s %7s %7s %7s %8s\n'
  shift
  # shellcheck disable=SC2059
  printf "\n$row" STAGE RESULT PASSED FAILED SKIPPED TIME
  for name; do
    status=1 seconds=0
    read -r status seconds <"$records/$index"
    # A test runner ends with its counts. Any other stage counts as one test.
    counts=$(grep -aE '^[0-9]+ passed, [0-9]+ failed(, [0-9]+ skipped)?$' "$records/$index.log" | tail -n 1)
    read -r passed _ failed _ skipped _ <<<"${counts:-$((status == 0)) passed, 0 failed}"
    if ((failed == 0 && (status != 0 || passed == 0))); then failed=1; fi
    if ((failed == 0)); then result=ok; else result=FAILED; fi
    if grep -aq '^stage not run: ' "$records/$index.log"; then result='NOT RUN'; fi
    # shellcheck disable=SC2059
    printf "$row" "$name" "$result" "$passed" "$failed" "${skipped:-0}" "$(minutes "$seconds")"
    ((all_passed += passed, all_failed += failed, all_skipped += ${skipped:-0}, index += 1))
  done
  echo "total time: $(minutes "$SECONDS")"
  grep -ah '^test files left to npm run test:all: ' "$records"/*.log | tail -n 1
  echo "$all_passed passed, $all_failed failed, $all_skipped skipped"
  ((all_failed == 0))
}

minutes() { printf '%d:%02d' $(($1 / 60)) $(($1 % 60)); }

# run_stages [--list | NAME...]: runs the named stages, or all. If `sharded` is set, a name may be NAME:K/N.
run_stages() {
  local name index=0 all=$(($# == 0)) background=()
  case ${1:-} in --list | --help | -h) list_stages && return ;; esac
  ((!all)) || set -- "${stage_names[@]}"
  for name; do
    [[ -n ${name%%:*} && -n ${stage_commands[${name%%:*}]:-} ]] ||
      usage_error "no stage is named $name; --list shows the stages"
    [[ $name == *:* ]] || continue
    [ -n "${sharded:-}" ] || usage_error "$name: these stages have no shards"
    if [[ ! ${name#*:} =~ ^([1-9][0-9]*)/([1-9][0-9]*)$ ]] || ((BASH_REMATCH[1] > BASH_REMATCH[2])); then
      usage_error "$name: a shard is written K/N, with K from 1 to N"
    fi
  done

  stage_records=$(mktemp -d)
  trap 'rm -rf "$stage_records"' EXIT
  trap 'exit 130' INT
  set +e
  for name; do
    if ((all)) && [ -n "${stage_in_background[$name]:-}" ]; then
      run_stage "$name" "$stage_records/$index" >"$stage_records/$index.output" &
      background+=("$stage_records/$index.output")
    else
      run_stage "$name" "$stage_records/$index"
    fi
    ((index += 1))
  done
  wait
  cat /dev/null "${background[@]}"
  summarize "$stage_records" "$@"
}
