# The stages of .ci/nightly: the tests that are too long for the gate.
# SHARD=K/N selects the Kth of N shards. CI_SEED selects the seeds.
# shellcheck shell=bash

# Each day has seeds of its own. No stage uses more than 10,000.
: "${CI_SEED:=$(($(date +%s) / 86400))0000}"
export CI_SEED

# seed_range FIRST COUNT: sets `from` and `count` to this shard's share of the COUNT seeds from FIRST.
seed_range() {
  local shard=${SHARD:-1/1}
  local index=${shard%/*} total=${shard#*/}
  from=$(($1 + $2 * (index - 1) / total))
  count=$(($1 + $2 * index / total - from))
}

# With the seeds of the gate, because a merge or a release must not fail on an old bug that a new seed finds.
all_files() {
  needs everything
  local shard=${SHARD:-1/1}
  # Vitest divides the files, so a file must not divide its cases as well.
  env -u CI_SEED -u SHARD npm run test:all -- "--shard=$shard"
}

# Some defects appear only when a process gets its turn late.
under_load() {
  needs everything
  local shard=${SHARD:-1/1} stage=$BASHPID core
  for ((core = 0; core < $(nproc); core += 2)); do
    (while kill -0 "$stage" 2>/dev/null; do :; done) >/dev/null &
  done
  env -u SHARD npm run test:all -- "--shard=$shard"
}

long_drills() {
  needs project
  DRILLS=all DRILL_SEEDS=${DRILL_SEEDS:-$((CI_SEED % 3 + 1))} npm test -- test/drills/drills.test.ts
}

long_drill_causes() {
  needs browser project
  DRILLS=all npm test -- test/window/drill-causes.test.ts
}

# long_etcd SUITE: one test at a time, because the suites have short timeouts.
long_etcd() {
  apt_install iproute2
  needs project etcd
  npm run etcd-suites -- "$1" --at-once 1
}

long_lessons() {
  needs browser project
  mkdir -p test/results/lessons
  LESSONS=all LESSON_SHOTS=test/results/lessons npm test -- test/window/lessons.test.ts
}

long_careless() {
  needs project
  LESSONS=all CARELESS_SEEDS=$((CI_SEED + 1)) npm test -- test/lessons/careless.test.ts
}

long_outside_paths() {
  needs debian project kubectl
  OUTSIDE_PATHS=all npm test -- test/guards/{outside-paths,installed-kubectl}.test.ts
}

long_verdicts() {
  needs everything
  ENCRYPTION_CONFIGS=all PRINTED_COMMANDS=all npm test -- test/backup/{real-encryption,printed-commands}.test.ts
}

long_fixes() {
  needs everything
  FIXES=all npm test -- test/diagnosis test/drills/printed-fixes.test.ts
}

long_runbooks() {
  needs everything
  RUNBOOK_LAYOUTS=all npm test -- test/rehearsal/runbook-on-hosts.test.ts test/window/rehearsal.test.ts
}

require_real_hosts() {
  local lacking
  lacking=$(test/real-hosts/hosts/real-hosts requirements)
  [ -z "$lacking" ] || cannot_run "$lacking"
}

# One file at a time, because each makes a cluster of its own.
long_real_hosts() {
  require_real_hosts
  needs everything real_hosts buildah
  REAL_HOSTS=new npm test -- test/real-hosts --no-file-parallelism "--shard=${SHARD:-1/1}"
}

long_real_incidents() {
  require_real_hosts
  needs project real_hosts
  REAL_HOSTS=new INCIDENTS=all INCIDENT_LOGS=test/results/real-incidents npm test -- test/real-hosts/incidents.test.ts
}

long_real_diagnose() {
  require_real_hosts
  needs project archive_node real_hosts
  REAL_HOSTS=new INCIDENTS=all INCIDENT_LOGS=test/results/real-diagnose npm test -- test/real-hosts/diagnose-incidents.test.ts
}

long_incidents() {
  needs project
  INCIDENTS=all INCIDENT_LOGS=test/results/incidents npm test -- test/incidents
}

long_survival() {
  needs project
  SURVIVAL=all npm test -- test/kube/survival.test.ts
}

long_real_etcds() {
  needs everything
  REAL_ETCD_LESSONS=all npm test -- test/lessons/real-etcd.test.ts
  REAL_ETCD=all LIFE_OF=real npm test -- test/live/{check,data}.test.ts test/member/cluster-life.test.ts \
    test/peers/{auth-mixed,lease-members.e2e,mixed-cluster,mixed-combinations,same-answers-random}.test.ts
  REAL_ETCD_DRILLS=all SLOW_LINKS=all npm test -- test/peers/real-etcd/drills.test.ts test/peers/slow-links/real.test.ts
}

long_old_kubectl() {
  needs project kubectl
  # Debian's kubectl is only unpacked, because another package may own /usr/bin/kubectl.
  cached debian-kubectl unpack_kubectl
  KUBECTL=kubectl:${prefix:?}/usr/bin/kubectl npm test -- test/kube/kubectl.test.ts
}

long_mixed() {
  needs debian project
  MIXED=all npm test -- test/peers/mixed-combinations.test.ts
}

long_api_mutations() {
  needs everything
  SLIPS=all npm test -- test/kube/same-answers.test.ts
}

long_damaged_labs() {
  needs project
  KILLED_AT=every SPOIL=each npm test -- core/lab/{certificates,killed,damaged-hosts}.system.test.ts
}

long_platform_drills() {
  needs debian project
  PLATFORM_DRILLS=all npm test -- test/platforms/drills.e2e.test.ts
}

long_welcome() {
  needs browser project
  WELCOME=all npm test -- test/window/welcome.test.ts
}

long_desktop() {
  needs everything
  local files
  mapfile -t files < <(grep -l 'ProgramWindow\.open' test/window/*.test.ts)
  WINDOW_IN=electron npm test -- "${files[@]}"
}

long_random_requests() {
  needs everything
  DIFF_SEED=1,2,3,4 DIFF_COUNT=5000 npm test -- test/peers/same-answers-random.test.ts
}

long_random_scripts() {
  needs debian project
  seed_range "$CI_SEED" 1000
  BASH_SEED=$from BASH_COUNT=$count npm test -- test/shell/same-as-bash-random.e2e.test.ts
}

long_fuzz() {
  needs project
  FUZZ_SEED=$CI_SEED FUZZ_CASES=100000 npm test -- test/fuzz
}

long_hostile() {
  needs project
  HOSTILE_SCALE=10 npm test -- test/hostile
}

long_linearizability() {
  needs debian project
  LINEAR_SEED=$CI_SEED LINEAR_SECONDS=600 npm test -- test/member/linearizability.test.ts
}

long_crash() {
  needs project
  seed_range "$CI_SEED" 300
  npm run crash -- --from "$from" --rounds "$count" --rows 3
}

long_salvage() {
  needs debian project etcd
  seed_range "$CI_SEED" 500
  SALVAGE_FROM=$from SALVAGE_SEEDS=$count npm test -- test/salvage/random-damage.test.ts
  HISTORY_FROM=$from HISTORY_SEEDS=$count npm test -- core/recovery/history/{history,live-copies}.test.ts
}

long_undo() {
  needs everything
  seed_range "$CI_SEED" 200
  UNDO_FROM=$from UNDO_SEEDS=$count npm test -- test/backup/undo/oracle.e2e.test.ts
}

long_nights() {
  needs everything
  seed_range "$CI_SEED" 500
  NIGHTS_FROM=$from NIGHTS_SEEDS=$count npm test -- test/backup/nights/nights.e2e.test.ts
}

long_picture() {
  needs project
  seed_range "$CI_SEED" 15
  local template
  for template in kubeadm-vip kubeadm-workers; do
    PICTURE_TEMPLATE=$template PICTURE_FROM=$from PICTURE_SEEDS=$count npm test -- test/kube/picture-truth.test.ts
  done
}

long_keepalived() {
  needs debian project
  seed_range "$CI_SEED" 50
  KEEPALIVED_FROM=$from KEEPALIVED_SEEDS=$count npm test -- test/keepalived/same-owners.test.ts
}

long_random_user() {
  needs project
  seed_range "$CI_SEED" 60
  USER_FROM=$from USER_SEEDS=$count npm test -- test/random-user/random-user.e2e.test.ts
}

long_simulation() {
  needs project
  seed_range "$CI_SEED" 1000
  npm run simulate -- --from "$from" --seeds "$count"
}

# Only the installers that are made without a download.
test_installers() {
  needs everything buildah
  INSTALLERS=$(mktemp -d -p "${stage_records:?}")
  export INSTALLERS
  npm run installers -- deb tar.gz --fast --out "$INSTALLERS"
  "$ARCHIVE_NODE" --single-threaded tools/installers/make.mjs cli --fast --out "$INSTALLERS"
  npm pack --silent --pack-destination "$INSTALLERS"
  npm run test:installers
}
