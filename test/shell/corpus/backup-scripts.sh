### a snapshot with a log, a checksum and a retention limit
#!/bin/bash
set -euo pipefail

BACKUP_DIR=${BACKUP_DIR:-./backups}
KEEP=3

log() { printf '[%s] %s\n' "$1" "$2"; }
snapshot() { printf 'data of run %s\n' "$1" > "$2"; }

mkdir -p "$BACKUP_DIR"
for run in 1 2 3 4 5; do
  file="$BACKUP_DIR/etcd-2026010$run.db"
  snapshot "$run" "$file"
  touch -d "2026-01-0$run" "$file"
  (cd "$BACKUP_DIR" && sha256sum "${file##*/}" > "${file##*/}.sha256")
  log INFO "saved ${file##*/}"
done

ls -1t "$BACKUP_DIR"/*.db | tail -n +$((KEEP + 1)) | while read -r old; do
  log INFO "removing ${old##*/}"
  rm -f "$old" "$old.sha256"
done

cd "$BACKUP_DIR"
sha256sum -c ./*.sha256
log INFO "$(ls *.db | wc -l) copies kept"
### arguments, a dry run and a usage text
#!/usr/bin/env bash
usage() {
  cat <<USAGE
Usage: ${0##*/} [-n] [-d DIR] [-k DAYS] NAME
  -n  tell only what would be done
USAGE
}

run() {
  if [ "$dry" = true ]; then echo "would run: $*"; else "$@"; fi
}

main() {
  local dry=false dir=. keep=7 opt OPTIND=1
  while getopts "nd:k:h" opt; do
    case "$opt" in
      n) dry=true ;;
      d) dir="$OPTARG" ;;
      k) keep="$OPTARG" ;;
      h) usage; return 0 ;;
      *) usage >&2; return 2 ;;
    esac
  done
  shift $((OPTIND - 1))
  if [ $# -ne 1 ]; then usage >&2; return 2; fi
  run mkdir -p "$dir/$1"
  run touch "$dir/$1/snapshot.db"
  run find "$dir" -name '*.db' -mtime "+$keep" -delete
}

main -n -d out -k 3 first
main -d out second
main -h
main; echo "code $?"
main -x 2> /dev/null; echo "code $?"
find . -name '*.db'
### a rotation of numbered copies
#!/bin/sh
MAX=3
rotate() {
  i=$MAX
  [ -f "$1.$i" ] && rm -f "$1.$i"
  while [ "$i" -gt 1 ]; do
    prev=$((i - 1))
    [ -f "$1.$prev" ] && mv "$1.$prev" "$1.$i"
    i=$prev
  done
  [ -f "$1" ] && mv "$1" "$1.1"
}
for n in 1 2 3 4 5; do
  rotate snap.db
  echo "run $n" > snap.db
done
for f in snap.db*; do echo "$f: $(cat "$f")"; done
### a backup is verified before it is accepted
#!/bin/bash
set -u
TMP=$(mktemp -d)
trap 'rm -rf "$TMP"' EXIT

etcdctl() { # stands in for the real one
  case "$*" in
    "snapshot save "*) head -c 4096 /dev/zero > "${@: -1}" ;;
    "snapshot status "*) echo "cf2e2b1c, 1204, 1210, 4.1 kB" ;;
  esac
}

target=snapshot.db
if ! etcdctl snapshot save "$TMP/part.db"; then
  echo "snapshot failed" >&2
  exit 1
fi
size=$(stat -c %s "$TMP/part.db")
if [ "$size" -lt 1024 ]; then
  echo "suspicious size: $size" >&2
  exit 1
fi
IFS=', ' read -r hash revision keys _ <<< "$(etcdctl snapshot status "$TMP/part.db")"
mv "$TMP/part.db" "$target"
echo "$target: hash $hash, revision $revision, $keys keys, $size bytes"
### the first healthy endpoint is used
#!/bin/bash
ENDPOINTS="http://m1:2379,http://m2:2379,http://m3:2379"
healthy() { case $1 in *m1*) return 1 ;; *) return 0 ;; esac; }

chosen=""
IFS=',' read -ra list <<< "$ENDPOINTS"
for endpoint in "${list[@]}"; do
  if healthy "$endpoint"; then
    chosen=$endpoint
    break
  fi
  echo "WARN: $endpoint is down, trying the next" >&2
done

if [[ -z $chosen ]]; then
  echo "ERROR: no endpoint answers" >&2
  exit 2
fi
echo "using $chosen"
### certificates and configuration in one archive
#!/bin/bash
set -e
root=$PWD/host
mkdir -p "$root"/etc/kubernetes/{pki/etcd,manifests} "$root/var/backups"
for name in ca server peer; do
  echo "cert $name" > "$root/etc/kubernetes/pki/etcd/$name.crt"
  (umask 077; echo "key $name" > "$root/etc/kubernetes/pki/etcd/$name.key")
done
echo "kind: Pod" > "$root/etc/kubernetes/manifests/etcd.yaml"

stamp=20260102
archive="$root/var/backups/kubernetes-$stamp.tar.gz"
tar -C "$root" -czf "$archive" etc/kubernetes
chmod 600 "$archive"

echo "content of ${archive##*/}:"
tar -tzf "$archive" | grep -v '/$' | sort
tar -xzOf "$archive" etc/kubernetes/pki/etcd/ca.crt
stat -c %a "$archive" "$root/etc/kubernetes/pki/etcd/ca.key"
### a restore with the old data set aside
#!/bin/bash
set -euo pipefail
DATA=./var/lib/etcd
SNAP=./snapshot.db

mkdir -p "$DATA/member"
echo broken > "$DATA/member/db"
echo good > "$SNAP"

if [[ ! -f $SNAP ]]; then echo "no snapshot" >&2; exit 1; fi
if [[ -d $DATA ]]; then
  n=1
  while [[ -e $DATA.bak.$n ]]; do n=$((n + 1)); done
  mv "$DATA" "$DATA.bak.$n"
  echo "old data is in $DATA.bak.$n"
fi
mkdir -p "$DATA/member"
cp "$SNAP" "$DATA/member/db"
chmod 700 "$DATA"
diff <(cat "$DATA/member/db") "$SNAP" && echo "restored"
find var -type f | sort
### one script for backup and restore
#!/bin/bash
case_of() {
  local action=$1 file=${2:-snap.tgz}
  case "$action" in
    backup)
      tar -czf "$file" data || return 1
      echo "saved to $file"
      ;;
    restore)
      [ -f "$file" ] || { echo "$file: not there" >&2; return 1; }
      rm -rf data
      tar -xzf "$file"
      echo "restored $(find data -type f | wc -l) files"
      ;;
    list) tar -tzf "$file" | sed -n 's|^data/\(..*\)|  \1|p' | sort ;;
    *)
      echo "usage: backup|restore|list [FILE]" >&2
      return 64
      ;;
  esac
}
mkdir data; echo 1 > data/one; echo 2 > data/two
case_of backup
echo changed > data/one
case_of list
case_of restore
cat data/one
case_of restore none.tgz; echo "code $?"
case_of wrong; echo "code $?"
### copies to several hosts with a summary
#!/bin/bash
declare -A result
copy() { [ "$2" != m2 ] && mkdir -p "remote/$2" && cp "$1" "remote/$2/"; }
echo data > snap.db
failed=0
for host in m1 m2 m3; do
  if copy snap.db "$host"; then
    result[$host]=ok
  else
    result[$host]=FAILED
    ((failed++))
  fi
done
for host in m1 m2 m3; do printf '%-4s %s\n' "$host" "${result[$host]}"; done
if ((failed > 0)); then
  echo "$failed of ${#result[@]} copies failed" >&2
  exit 1
fi
### retries with backoff
#!/bin/bash
attempts=0
flaky() { ((++attempts >= 3)); }

retry() {
  local max=$1 pause=$2 n=1
  shift 2
  until "$@"; do
    if ((n >= max)); then
      echo "failed after $n attempts" >&2
      return 1
    fi
    echo "attempt $n failed, waiting ${pause}s"
    sleep "$pause"
    pause=0.0$((n + 1))
    n=$((n + 1))
  done
  echo "worked at attempt $n"
}
retry 5 0.01 flaky
retry 2 0.01 false
echo "code $?"
### secrets read from an env file
#!/bin/bash
set -eu
umask 077
cat > backup.env <<'ENV'
# where the copies go
BUCKET="s3://backups/etcd"
ACCESS_KEY='abc$123'
REGION=eu-central-1
ENV

set -o allexport
source ./backup.env
set +o allexport

for name in BUCKET ACCESS_KEY REGION; do
  if [[ -z ${!name:-} ]]; then echo "$name is missing"; exit 1; fi
done
env | grep -E '^(BUCKET|REGION)=' | sort
masked=$(printf '%s' "$ACCESS_KEY" | sed 's/./*/g')
echo "key: ${ACCESS_KEY:0:3}${masked:3}"
### a configuration with defaults and overrides
#!/bin/sh
: "${ETCD_DATA_DIR:=/var/lib/etcd}"
: "${ETCD_SNAP_DIR:=./snaps}"
: "${ETCD_KEEP_DAYS:=14}"
printf 'ETCD_KEEP_DAYS=3\n' > local.conf
[ -r ./local.conf ] && . ./local.conf
[ -r ./other.conf ] && . ./other.conf
[ -d "$ETCD_SNAP_DIR" ] || mkdir -p "$ETCD_SNAP_DIR"
cat <<X
data: $ETCD_DATA_DIR
snaps: $ETCD_SNAP_DIR
days: $ETCD_KEEP_DAYS
X
### keys exported to files and back
#!/bin/bash
set -euo pipefail
declare -A store=([/app/a]='1' [/app/b/c]='two words' [/app/d]='x=y')

mkdir -p dump
for key in "${!store[@]}"; do
  file="dump/$(echo -n "$key" | base64 -w0).val"
  printf '%s' "${store[$key]}" > "$file"
done

count=0
while IFS= read -r file; do
  name=${file##*/}
  key=$(base64 -d <<< "${name%.val}")
  printf '%s -> %s\n' "$key" "$(< "$file")"
  count=$((count + 1))
done < <(find dump -name '*.val' | sort)
echo "$count keys"
### a cron line is added only once
#!/bin/bash
crontab_file=./crontab
touch "$crontab_file"
line='0 */6 * * * /usr/local/bin/etcd-backup.sh >> /var/log/etcd-backup.log 2>&1'
add() {
  if grep -qF "etcd-backup.sh" "$crontab_file"; then
    echo "already there"
  else
    echo "$line" >> "$crontab_file"
    echo "added"
  fi
}
add
add
read -r minute hour _ <<< "$(cat "$crontab_file")"
echo "minute $minute, hour $hour"
set -f
fields=($(cat "$crontab_file"))
echo "${#fields[@]} words, command ${fields[5]}"
### incremental copies by a time stamp
#!/bin/bash
set -e
mkdir -p data inc
echo a > data/a; echo b > data/b
touch -d '2026-01-01' data/a; touch -d '2026-01-03' data/b
touch -d '2026-01-02' .last

changed=$(find data -type f -newer .last)
if [ -n "$changed" ]; then
  echo "$changed" | while read -r f; do
    cp -p "$f" "inc/$(basename "$f")"
    echo "copied $f"
  done
  touch -r data/b .last
else
  echo "nothing new"
fi
[ -z "$(find data -type f -newer .last)" ] && echo "up to date"
### free space is checked first
#!/bin/bash
available_kb() { awk 'NR == 2 {print $4}' <<'DF'
Filesystem     1K-blocks    Used Available Use% Mounted on
/dev/sda1       10255636 9000000   1255636  88% /
DF
}
need_mb=2048
have_mb=$(($(available_kb) / 1024))
if ((have_mb < need_mb)); then
  printf 'not enough room: %d MB free, %d MB needed\n' "$have_mb" "$need_mb" >&2
  exit 75
fi
echo never
### encryption with openssl enc
echo secret > f; echo word > pw
for how in '-aes-256-cbc -pbkdf2' '-aes256' '-aes-128-ctr -iter 5 -md sha512 -a'; do
  openssl enc $how -nosalt -pass pass:x -in f | od -An -tx1
  openssl enc $how -salt -pass file:pw < f | W=word openssl enc -d $how -pass env:W
done
echo U2FsdGVkX19CGj1NGA018gNwqudCNG8bCquwaFrAY5FTcbXz00OYvk47x6PmarA+ | openssl aes-256-cbc -d -a -pbkdf2 -k word
echo U2FsdGVkX1+KNOWN | openssl aes-256-cbc -d -a -pbkdf2 -k x 2>&1 | head -1
openssl enc -d -aes-256-cbc -pbkdf2 -k x -in script.sh; echo "code $?"
seq 30 | openssl base64 | tee t; openssl base64 -d -in t | tail -1; seq 30 | openssl enc -base64 -A; echo
openssl enc -aes256 -pbkdf2 -nosalt -k x -in f | openssl enc -d -aes256 -pbkdf2 -nosalt -k y 2>&1 >/dev/null | head -1
### checking that a share is mounted
mkdir backup; mountpoint backup; echo $?; mountpoint -q / && echo root; mountpoint none; echo $?
### timing with TIMEFORMAT
TIMEFORMAT='took %0R s, 100%%'; time true; TIMEFORMAT=%0lR; t=$( { time true; } 2>&1 ); echo $t; TIMEFORMAT=; time true
