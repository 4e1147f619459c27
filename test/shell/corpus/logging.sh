### a function for lines of a log
log() { echo "$(date -u -d @0 +%FT%TZ) [$1] ${*:2}"; }
log INFO backup begins
log ERROR "disk  full" >&2
### levels
#!/bin/bash
declare -A LEVELS=([debug]=0 [info]=1 [warn]=2 [error]=3)
LEVEL=${LEVEL:-info}
log() {
  local level=$1; shift
  ((${LEVELS[$level]} >= ${LEVELS[$LEVEL]})) || return 0
  printf '%-5s %s\n' "${level^^}" "$*"
}
log debug "not shown"
log info "shown"
LEVEL=error
log warn "not shown"
log error "code" 5
LEVEL=debug log debug "for one call"
### to the screen and a file
say() { echo "$@" | tee -a run.log; }
say one; say two > /dev/null; cat run.log
### all output with timestamps
work() { echo one; echo two; }
work | while IFS= read -r line; do printf '%s %s\n' "$(date -d @0 +%T)" "$line"; done
### all output through a process substitution
exec > >(while IFS= read -r l; do echo "| $l"; done)
echo one
printf 'two\nthree\n'
### errors marked
exec 2> >(sed 's/^/ERR: /' >&2)
echo fine
echo bad >&2
sleep 0.1
### a log in a group and its size
{
  echo "== $(date -d @0 +%F)"
  ls none
  echo "== end"
} >> job.log 2>&1
cat job.log; grep -c == job.log
### the log is followed until a word
(for w in starting ready late; do echo "$w" >> app.log; sleep 0.05; done) &
until grep -q ready app.log 2> /dev/null; do sleep 0.02; done
echo "it is ready"; wait
### tail with a follower that ends
printf 'a\nb\nready\n' > log
timeout 0.5 tail -n 2 -f log; echo "code $?"
### colours only at a terminal
if [ -t 1 ]; then red=$'\e[31m' off=$'\e[0m'; else red='' off=''; fi
echo "${red}error${off}"
printf '\033[1mbold\033[0m\n' | cat -v
### an error with its line number
#!/bin/bash
set -Eeuo pipefail
on_error() {
  local code=$?
  echo "${0##*/}: line $1: '$2' failed with $code" >&2
  exit "$code"
}
trap 'on_error $LINENO "$BASH_COMMAND"' ERR
step() { ls "$1" > /dev/null 2>&1; }
echo "step 1"
step .
echo "step 2"
step none
echo never
### a stack trace
trace() { local i; for ((i = 1; i < ${#FUNCNAME[@]}; i++)); do echo "  ${FUNCNAME[i]}:${BASH_LINENO[i - 1]}"; done; }
inner() { trace; }
outer() { inner; }
outer
### elapsed time
start=$SECONDS
sleep 0.01
printf 'done in %02d:%02d\n' $(((SECONDS - start) / 60)) $(((SECONDS - start) / 600))
### a progress line
for i in 1 2 3; do printf '\r%d/3' "$i"; done; printf '\n'
### log lines of a day
cat > log <<X
2026-01-01 10:00 a
2026-01-02 09:00 b
2026-01-02 11:00 c
X
grep "^$(date -d 2026-01-02 +%F)" log
awk '$1 " " $2 >= "2026-01-02 10:00"' log
### quiet unless it fails
quiet() { local out; out=$("$@" 2>&1) || { local c=$?; echo "$out"; return "$c"; }; }
quiet echo nothing
quiet ls none; echo "code $?"
### a log with both streams in order
cmd() { echo 1; echo 2 >&2; echo 3; }
cmd > log 2>&1; cat log
cmd 2>&1 | tee log2 | wc -l
### syslog format
printf '<%d>%s %s: %s\n' $((3 * 8 + 6)) "$(date -d @0 '+%b %e %T')" backup "all good"
### colours where there is a terminal, and none under cron
for t in xterm-256color dumb; do for c in bold sgr0 clear el "cup 2 3" "cuu 2" smul rmul civis cnorm "setaf 1" "setaf 9" "setaf 100" "setab 2" "setab 12" colors cols bel none; do tput -T $t $c | cat -v; echo " ${PIPESTATUS[0]}"; done; done
env -u TERM tput bold; echo $?; TERM=nosuch tput bold; echo $?; COLUMNS=33 TERM=xterm tput cols; TERM=xterm tput colors
### set -x output is not captured with a command's stderr
set -x
said=$(ls missing 2>&1)
printf a 2> errors.log
exec 3> third
set +x
echo "$said"; wc -c < errors.log
### PS4 runs a command
PS4='+ $(echo stamp) ${LINENO}: '
set -x
(exit 3)
echo $?
set -
echo quiet
