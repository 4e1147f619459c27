### a service script with a pid file
#!/bin/sh
# start, stop and look after a small daemon
NAME=pinger
PIDFILE=./$NAME.pid
LOG=./$NAME.log

running() {
  [ -f "$PIDFILE" ] && kill -0 "$(cat "$PIDFILE")" 2>/dev/null
}

start() {
  if running; then
    echo "$NAME is already running"
    return 0
  fi
  sh -c 'while :; do echo ping; sleep 0.05; done' >> "$LOG" 2>&1 &
  echo $! > "$PIDFILE"
  echo "Starting $NAME: ok"
}

stop() {
  if ! running; then
    echo "$NAME is not running"
    rm -f "$PIDFILE"
    return 0
  fi
  kill "$(cat "$PIDFILE")"
  i=0
  while running && [ $i -lt 50 ]; do
    sleep 0.02
    i=$((i + 1))
  done
  rm -f "$PIDFILE"
  echo "Stopping $NAME: ok"
}

control() {
  case "$1" in
    start) start ;;
    stop) stop ;;
    restart) stop; start ;;
    status)
      if running; then echo "running"; else echo "stopped"; return 3; fi
      ;;
    *)
      echo "Usage: $0 {start|stop|restart|status}" >&2
      return 2
      ;;
  esac
}

for action in status start start status stop stop reload; do
  control $action || echo "code $?"
done
rm -f "$LOG"
### members defragmented one by one, the leader last
#!/usr/bin/env bash
set -euo pipefail

etcdctl() {
  case "$*" in
    *"endpoint status"*)
      cat <<JSON
[{"Endpoint":"https://10.0.0.1:2379","Status":{"header":{"member_id":1},"leader":2,"dbSize":2147483648,"dbSizeInUse":104857600}},
 {"Endpoint":"https://10.0.0.2:2379","Status":{"header":{"member_id":2},"leader":2,"dbSize":2147483648,"dbSizeInUse":104857600}},
 {"Endpoint":"https://10.0.0.3:2379","Status":{"header":{"member_id":3},"leader":2,"dbSize":110100480,"dbSizeInUse":104857600}}]
JSON
      ;;
    *defrag*) echo "Finished defragmenting etcd member[${1#--endpoints=}]" ;;
  esac
}

human() { numfmt --to=iec "$1"; }

status=$(etcdctl endpoint status --cluster -w json)
followers=() leader=
while read -r endpoint id lead size used; do
  waste=$((100 - 100 * used / size))
  printf '%-24s %6s of %6s in use, %2d%% waste\n' "$endpoint" "$(human "$used")" "$(human "$size")" "$waste"
  if ((waste < 50)); then
    continue
  elif [[ $id == "$lead" ]]; then
    leader=$endpoint
  else
    followers+=("$endpoint")
  fi
done < <(jq -r '.[] | "\(.Endpoint) \(.Status.header.member_id) \(.Status.leader) \(.Status.dbSize) \(.Status.dbSizeInUse)"' <<< "$status")

for endpoint in ${followers[@]+"${followers[@]}"} $leader; do
  echo "--> $endpoint"
  etcdctl --endpoints="$endpoint" defrag
done
### restore commands for every member
#!/bin/bash
# prints what has to be run on each host after a disaster
SNAPSHOT=/backup/snapshot.db
TOKEN="etcd-cluster-$(date -d 2026-01-02 +%Y%m%d)"
declare -A HOSTS=(
  [etcd-1]=10.0.0.1
  [etcd-2]=10.0.0.2
  [etcd-3]=10.0.0.3
)

function join_by { local IFS="$1"; shift; echo "$*"; }

NAMES=$(printf '%s\n' "${!HOSTS[@]}" | sort)
PEERS=()
for name in $NAMES; do
  PEERS+=("$name=https://${HOSTS[$name]}:2380")
done
CLUSTER=$(join_by , "${PEERS[@]}")

for name in $NAMES; do
  ip=${HOSTS[$name]}
  cat <<EOF
# on $name ($ip)
systemctl stop etcd
mv /var/lib/etcd /var/lib/etcd.old
etcdutl snapshot restore $SNAPSHOT \\
  --name $name \\
  --initial-cluster $CLUSTER \\
  --initial-cluster-token $TOKEN \\
  --initial-advertise-peer-urls https://$ip:2380 \\
  --data-dir /var/lib/etcd
EOF
  [ "$name" == "etcd-3" ] || echo
done
### an installer with a version, an architecture and a checksum
#!/usr/bin/env bash
set -o errexit
set -o nounset
set -o pipefail

VERSION="${ETCD_VERSION:-v3.5.12}"
PREFIX="${PREFIX:-$PWD/opt}"

info() { echo "==> $*"; }
fail() { echo "error: $*" >&2; exit 1; }

arch() {
  case "$1" in
    x86_64 | amd64) echo amd64 ;;
    aarch64 | arm64) echo arm64 ;;
    *) fail "no build for $1" ;;
  esac
}

# stands in for the download
fetch() {
  local name="etcd-$VERSION-linux-$1"
  mkdir -p "site/$name"
  printf '#!/bin/sh\necho "etcd Version: %s"\n' "${VERSION#v}" > "site/$name/etcd"
  chmod +x "site/$name/etcd"
  tar -C site -czf "$name.tar.gz" "$name"
  rm -r site
  sha256sum "$name.tar.gz" > SHA256SUMS
}

for machine in x86_64 aarch64; do
  arch=$(arch "$machine")
  file="etcd-$VERSION-linux-$arch.tar.gz"
  info "downloading $file"
  fetch "$arch"
  grep " $file\$" SHA256SUMS | sha256sum -c --quiet - || fail "checksum does not match"
  mkdir -p "$PREFIX/$arch"
  tar -xzf "$file" -C "$PREFIX/$arch" --strip-components=1
  rm -f "$file" SHA256SUMS
  info "installed: $("$PREFIX/$arch/etcd" --version)"
done
(arch mips) || info "code $?"
### long options with checks
#!/bin/bash
print_help() {
  cat <<'HELP'
Options:
  --endpoints LIST   where to ask (required)
  --output FORMAT    json or table
  --verbose, -v
HELP
}

parse() {
  ENDPOINTS= OUTPUT=table VERBOSE=0 REST=()
  while [[ $# -gt 0 ]]; do
    key="$1"
    case $key in
      --endpoints) ENDPOINTS="$2"; shift 2 ;;
      --endpoints=*) ENDPOINTS="${key#*=}"; shift ;;
      --output | -o)
        case "${2:-}" in
          json | table) OUTPUT="$2" ;;
          *) echo "bad format: '${2:-}'" >&2; return 2 ;;
        esac
        shift 2
        ;;
      -v | --verbose) ((VERBOSE++)); shift ;;
      -h | --help) print_help; return 0 ;;
      --) shift; REST+=("$@"); break ;;
      -*) echo "unknown option: $key" >&2; return 2 ;;
      *) REST+=("$key"); shift ;;
    esac
  done
  if [[ "x$ENDPOINTS" == "x" ]]; then echo "--endpoints is required" >&2; return 1; fi
  echo "endpoints=$ENDPOINTS output=$OUTPUT verbose=$VERBOSE rest=(${REST[*]})"
}

parse --endpoints a:1,b:1 -v -v get "/a key"
parse --endpoints=a:1 -o json put -- -k -v
parse --endpoints=a:1 -o xml; echo "code $?"
parse --wrong; echo "code $?"
parse get; echo "code $?"
parse --help
### a log summarized as a table
#!/bin/bash
# counts requests by path and status, and tells the slowest ones
cat > access.log <<'LOG'
10.0.0.1 - - [02/Jan/2026:10:00:01 +0000] "GET /health HTTP/1.1" 200 16 0.002
10.0.0.2 - - [02/Jan/2026:10:00:02 +0000] "POST /v3/kv/put HTTP/1.1" 200 80 0.120
10.0.0.1 - - [02/Jan/2026:10:00:03 +0000] "POST /v3/kv/put HTTP/1.1" 503 20 5.001
10.0.0.3 - - [02/Jan/2026:10:00:04 +0000] "GET /health HTTP/1.1" 200 16 0.001
10.0.0.3 - - [02/Jan/2026:10:01:04 +0000] "GET /metrics HTTP/1.1" 404 9 0.001
LOG

declare -A count
total=0
while read -r ip _ _ stamp _ method path _ status bytes took; do
  ((count["$path $status"]++))
  ((total += bytes))
done < access.log

printf '%-14s %-6s %5s\n' PATH STATUS COUNT
for key in "${!count[@]}"; do
  printf '%-14s %-6s %5d\n' $key "${count[$key]}"
done | sort
echo "total: $total bytes"

echo "slowest:"
sort -k11,11 -nr access.log | head -n 2 | awk '{printf "  %s %s %.1fs\n", substr($6, 2), $7, $11}'

echo "by minute:"
cut -d: -f2,3 access.log | uniq -c | while read -r n minute; do
  echo "  $minute $(printf '%*s' "$n" '' | tr ' ' '#')"
done

errors=$(awk '$9 >= 500' access.log | wc -l)
[ "$errors" -eq 0 ] || { echo "$errors server errors"; exit 1; }
### a configuration change with rollback
#!/bin/bash
set -u
CONF=app.conf
printf 'listen=2379\npeers=3\n' > "$CONF"

valid() {
  local bad=0 line
  while IFS= read -r line; do
    case "$line" in
      listen=[0-9]* | peers=[0-9]*) ;;
      *) echo "  bad line: $line"; bad=1 ;;
    esac
  done < "$1"
  return $bad
}

set_value() {
  local key=$1 value=$2 backup
  backup=$(mktemp "./$CONF.XXXX")
  cp "$CONF" "$backup"
  if grep -q "^$key=" "$CONF"; then
    sed -i "s/^$key=.*/$key=$value/" "$CONF"
  else
    echo "$key=$value" >> "$CONF"
  fi
  if valid "$CONF"; then
    echo "$key set to $value"
    diff "$backup" "$CONF" | sed -n 's/^[<>]/ &/p'
  else
    echo "rolled back"
    mv "$backup" "$CONF"
    return 1
  fi
  rm -f "$backup"
}

set_value listen 2381
set_value listen abc
set_value color blue
cat "$CONF"
ls
### tests of a shell function
#!/bin/bash
# a test runner as small projects have it
passed=0 failed=0
assert_equal() {
  local want=$1 got=$2 name=$3
  if [[ "$want" == "$got" ]]; then
    passed=$((passed + 1))
    echo "ok - $name"
  else
    failed=$((failed + 1))
    echo "not ok - $name"
    echo "  want: $want"
    echo "  got:  $got"
  fi
}

trim() { local s="$1"; s="${s#"${s%%[![:space:]]*}"}"; printf '%s' "${s%"${s##*[![:space:]]}"}"; }
slug() { echo "$1" | tr '[:upper:]' '[:lower:]' | sed -E 's/[^a-z0-9]+/-/g; s/^-+|-+$//g'; }

test_trim() {
  assert_equal "a b" "$(trim "  a b  ")" "trim takes spaces at both ends"
  assert_equal "" "$(trim "   ")" "trim of spaces only"
}
test_slug() {
  assert_equal "hello-world" "$(slug "Hello, World!")" "slug"
  assert_equal "hello_world" "$(slug "Hello World")" "slug with a wrong wish"
}

for t in $(declare -F | awk '{print $3}' | grep '^test_'); do
  echo "# $t"
  "$t"
done
echo "$passed passed, $failed failed"
exit $((failed > 0))
### a menu that reads its input
#!/bin/bash
declare -a keys=()
declare -A store

menu() {
  echo "1) put  2) get  3) list  q) quit"
  printf 'choice: '
}

while menu; read -r choice; do
  echo "$choice"
  case $choice in
    1)
      IFS='=' read -r key value
      [[ -v store[$key] ]] || keys+=("$key")
      store[$key]=$value
      echo "OK"
      ;;
    2)
      read -r key
      if [[ -n ${store[$key]+set} ]]; then echo "$key: ${store[$key]}"; else echo "$key: not found"; fi
      ;;
    3) for key in "${keys[@]}"; do echo "  $key"; done ;;
    [qQ]) echo "bye"; break ;;
    *) echo "what is '$choice'?" ;;
  esac
done <<'INPUT'
1
color=dark blue
1
url=http://a/?b=c
2
color
2
none
3
x
q
never read
INPUT
### an ini file with sections
#!/bin/bash
cat > cluster.ini <<'INI'
; three members
[global]
token = etcd-lab
data = "/var/lib/etcd"

[m1]
ip = 10.0.0.1
role=voter   # the first one
[m2]
ip=10.0.0.2
role = learner
INI

declare -A ini
read_ini() {
  local section="" line key value
  while IFS= read -r line || [ -n "$line" ]; do
    line="${line%%[;#]*}"
    if [[ $line =~ ^[[:space:]]*\[([^]]+)\] ]]; then
      section="${BASH_REMATCH[1]}"
      sections+=("$section")
    elif [[ $line =~ ^[[:space:]]*([A-Za-z_]+)[[:space:]]*=[[:space:]]*(.*[^[:space:]])[[:space:]]*$ ]]; then
      key="${BASH_REMATCH[1]}" value="${BASH_REMATCH[2]}"
      value="${value#\"}"
      ini["$section.$key"]="${value%\"}"
    fi
  done < "$1"
}

sections=()
read_ini cluster.ini
echo "token: ${ini[global.token]}, data: ${ini[global.data]}"
for s in "${sections[@]}"; do
  [ "$s" = global ] && continue
  printf '%s\t%s\t%s\n' "$s" "${ini[$s.ip]}" "${ini[$s.role]}"
done
echo "${#ini[@]} values"
### concurrent health checks
#!/usr/bin/env bash
# all members are queried concurrently; the responses are stored in files
MEMBERS=(m1 m2 m3 m4 m5)
OUT=$(mktemp -d)
trap 'rm -rf "$OUT"' EXIT

ask() {
  case $1 in
    m2) sleep 0.05; echo "connection refused"; return 7 ;;
    m4) sleep 0.1; echo "unhealthy"; return 1 ;;
    *) echo "healthy" ;;
  esac
}

declare -A pid
for m in "${MEMBERS[@]}"; do
  ask "$m" > "$OUT/$m" 2>&1 &
  pid[$m]=$!
done

up=0
for m in "${MEMBERS[@]}"; do
  wait "${pid[$m]}"
  code=$?
  if [ $code -eq 0 ]; then
    ((up++))
    mark=+
  else
    mark=-
  fi
  echo "$mark $m: $(<"$OUT/$m") ($code)"
done

need=$((${#MEMBERS[@]} / 2 + 1))
if ((up >= need)); then
  echo "quorum: $up of ${#MEMBERS[@]}"
else
  echo "NO QUORUM"
  exit 2
fi
### resumable steps
#!/bin/bash
set -e
STATE=.progress
touch "$STATE"

done_before() { grep -qx "$1" "$STATE"; }
step() {
  local name=$1
  shift
  if done_before "$name"; then
    echo "skip $name"
    return
  fi
  echo "run  $name"
  "$@" || { echo "fail $name"; exit 4; }
  echo "$name" >> "$STATE"
}

prepare() { mkdir -p work; }
copy() { echo data > work/file; }
verify() { [ -e allowed ]; }
finish() { mv work/file result; rmdir work; }

upgrade() {
  step prepare prepare
  step copy copy
  step verify verify
  step finish finish
}

(upgrade) || echo "stopped with $?"
echo "---"
touch allowed
(upgrade) || echo "stopped with $?"
echo "---"
(upgrade)
cat result
### templates filled from a table
#!/bin/sh
set -eu
cat > unit.tpl <<'TPL'
[Service]
Environment=ETCD_NAME=@NAME@
Environment=ETCD_LISTEN_CLIENT_URLS=http://@IP@:@PORT@
ExecStart=/usr/bin/etcd
TPL

mkdir -p units
n=0
while read -r name ip port; do
  case "$name" in '' | '#'*) continue ;; esac
  sed -e "s|@NAME@|$name|g" -e "s|@IP@|$ip|g" -e "s|@PORT@|${port:-2379}|g" unit.tpl > "units/$name.service"
  n=$((n + 1))
done <<HOSTS
# name ip port
m1 10.0.0.1
m2 10.0.0.2 12379

m3 10.0.0.3
HOSTS

echo "$n units"
grep -h LISTEN units/*.service
if grep -l '@[A-Z]*@' units/*; then echo "something is left open"; exit 1; fi
rm unit.tpl
### points for the tasks of an exam
#!/bin/bash
mkdir -p opt; echo m1 > opt/leader; echo 3 > opt/members; printf 'a\nb\n' > opt/keys
points=0 max=0

check() {
  local worth=$1 what=$2
  shift 2
  ((max += worth))
  if "$@" > /dev/null 2>&1; then
    ((points += worth))
    printf '[x] %s (%d)\n' "$what" "$worth"
  else
    printf '[ ] %s (0 of %d)\n' "$what" "$worth"
  fi
}

content() { [ "$(cat "$1")" = "$2" ]; }
lines() { [ "$(wc -l < "$1")" -eq "$2" ]; }
sorted() { sort -c "$1"; }

check 4 "the leader's name" content opt/leader m1
check 2 "the number of members" content opt/members 5
check 3 "two keys" lines opt/keys 2
check 1 "in their order" sorted opt/keys
check 5 "a snapshot" test -s opt/snapshot.db

percent=$((100 * points / max))
echo "$points of $max points, $percent%"
if [ $percent -ge 66 ]; then echo PASSED; else echo FAILED; exit 1; fi
### old keys found by their dates
#!/bin/bash
# keys end in a date; those that are older than the limit are to go
export LC_ALL=C
LIMIT=$(date -d '2026-03-01 -30 days' +%Y%m%d)
keys() {
  printf '%s\n' \
    /backup/2026-01-05/a /backup/2026-02-10/a /backup/2026-01-05/b \
    /backup/latest /backup/2025-12-31/c /config/x
}

gone=0
for key in `keys | grep '^/backup/' | sort`; do
  day=`echo $key | cut -d/ -f3 | tr -d -`
  if ! expr "$day" : '[0-9]\{8\}$' > /dev/null; then
    echo "?    $key"
    continue
  fi
  if [ $day -lt $LIMIT ]; then
    echo "del  $key"
    gone=`expr $gone + 1`
  else
    echo "keep $key"
  fi
done
echo "limit $LIMIT, $gone to go"
### a snapshot sent to a bucket with retries
#!/bin/bash
set -Eeuo pipefail
shopt -s inherit_errexit

readonly BUCKET=./bucket
readonly PREFIX=etcd/prod
readonly MAX_TRIES=4
WORK=$(mktemp -d)

cleanup() {
  local code=$?
  rm -rf "$WORK"
  echo "cleaned up, code $code"
}
trap cleanup EXIT
trap 'echo "line $LINENO: $BASH_COMMAND" >&2' ERR

tries=0
upload() { # fails twice
  tries=$((tries + 1))
  if ((tries < 3)); then
    echo "  503 slow down"
    return 1
  fi
  install -D -m 600 "$1" "$BUCKET/$2"
}

snapshot="$WORK/snapshot.db"
head -c 10000 /dev/zero | tr '\0' 'x' > "$snapshot"
gzip -n "$snapshot"
sum=$(md5sum < "$snapshot.gz" | cut -d' ' -f1)

for ((try = 1; try <= MAX_TRIES; try++)); do
  echo "try $try"
  if upload "$snapshot.gz" "$PREFIX/snapshot.db.gz"; then break; fi
  ((try < MAX_TRIES)) || { echo "gave up"; exit 1; }
done

[[ $(md5sum < "$BUCKET/$PREFIX/snapshot.db.gz" | cut -d' ' -f1) == "$sum" ]] && echo "same sum"
echo "$(gunzip -c "$BUCKET/$PREFIX/snapshot.db.gz" | wc -c) bytes, mode $(stat -c %a "$BUCKET/$PREFIX/snapshot.db.gz")"
false
echo "never"
### members replaced one after the other
#!/bin/bash
# a rolling change that never takes the quorum away
declare -A state=([m1]=old [m2]=old [m3]=old)
log=()

count() {
  local n=0 m
  for m in "${!state[@]}"; do
    [[ ${state[$m]} != down ]] && n=$((n + 1))
  done
  echo "$n"
}

change() {
  local m=$1
  if (($(count) - 1 < ${#state[@]} / 2 + 1)); then
    log+=("$m: refused, only $(count) are up")
    return 1
  fi
  state[$m]=down
  log+=("$m: down, $(count) left")
  [[ $m == m2 && ! -e repaired ]] && return 5
  state[$m]=new
  log+=("$m: new")
}

for m in m1 m2 m3; do
  change "$m" || log+=("$m: code $?")
done
touch repaired
state[m2]=old
change m2 && change m3

printf '%s\n' "${log[@]}"
for m in m1 m2 m3; do printf '%s=%s ' "$m" "${state[$m]}"; done
echo
### a pipeline of filters in functions
#!/usr/bin/env bash
set -o pipefail
source_lines() {
  cat <<'CSV'
time,member,event,ms
10:00:01,m1,fsync,12
10:00:02,m2,fsync,105
10:00:02,m1,apply,3
10:00:05,m3,fsync,220
10:00:09,m2,apply,101
CSV
}
without_header() { tail -n +2; }
only() { awk -F, -v e="$1" '$3 == e'; }
slower_than() { awk -F, -v ms="$1" '$4 + 0 > ms'; }
columns() { cut -d, -f"$1" --output-delimiter=' '; }
numbered() { local n=0; while IFS= read -r l; do echo "$((++n)). $l"; done; }

source_lines | without_header | only fsync | slower_than 100 | columns 1,2,4 | numbered
echo "codes: ${PIPESTATUS[*]}"
worst=$(source_lines | without_header | sort -t, -k4,4nr | head -n 1)
IFS=, read -r _ member event ms <<< "$worst"
echo "worst: $member $event ${ms}ms"
source_lines | without_header | only nothing | grep . || echo "nothing found, code $?"
total=0
while IFS=, read -r _ _ _ ms; do total=$((total + ms)); done < <(source_lines | without_header)
echo "total: $total"
