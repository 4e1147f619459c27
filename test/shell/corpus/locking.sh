### a directory as a lock
if mkdir lock 2> /dev/null; then echo mine; fi
if mkdir lock 2> /dev/null; then echo "mine too"; else echo taken; fi
rmdir lock
### flock around a command
flock file.lock echo locked
flock -n file.lock sh -c 'exit 3'; echo "code $?"
### flock by a descriptor
exec 9> job.lock
flock -n 9 && echo first
(exec 8> job.lock; flock -n 8) || echo "second waits"
flock -u 9
(exec 8> job.lock; flock -n 8) && echo "free again"
### flock for a block
(
  flock -x 200
  echo "inside"
) 200> block.lock
### flock fails with a custom exit code
flock l -c 'touch held; until [ -e go ]; do sleep 0.01; done' &
until [ -e held ]; do sleep 0.02; done
flock -n -E 75 l echo never; echo "code $?"
flock -w 0.05 l echo never; echo "code $?"
touch go; wait; flock -n l echo now; rm held
### flock -c
flock l -c 'echo "a line" | tr a-z A-Z'
### only one instance of a script
#!/bin/bash
LOCK=./backup.lock
acquire() {
  if (set -o noclobber; echo "$$" > "$LOCK") 2> /dev/null; then
    trap 'rm -f "$LOCK"' EXIT
    return 0
  fi
  return 1
}
if acquire; then echo "runs"; else echo "another one runs" >&2; exit 1; fi
[ "$(cat "$LOCK")" = "$$" ] && echo "its pid is in the lock"
( (set -o noclobber; echo x > "$LOCK") 2> /dev/null || echo "locked out")
### a stale lock
#!/bin/bash
lock=run.pid
(exit 0) & dead=$!
wait "$dead"
echo "$dead" > "$lock"
if [ -f "$lock" ]; then
  pid=$(cat "$lock")
  if kill -0 "$pid" 2> /dev/null; then
    echo "runs already"; exit 1
  fi
  echo "stale lock removed"
  rm "$lock"
fi
echo $$ > "$lock"
trap 'rm -f "$lock"' EXIT
echo working
### a link as a lock
ln -s "$$" lock 2> /dev/null && echo mine
ln -s "$$" lock 2> /dev/null || echo "held by $([ "$(readlink lock)" = $$ ] && echo me)"
rm lock
### two jobs that take turns
count() { for _ in 1 2 3; do flock l -c 'n=$(cat n); sleep 0.01; echo $((n + 1)) > n'; done; }
echo 0 > n
count & count & wait
cat n
### waiting for a lock
mkdir lock
(sleep 0.1; rmdir lock) &
until mkdir lock 2> /dev/null; do sleep 0.02; done
echo "got it"; wait; rmdir lock
### a shared lock admits readers
exec 5> l; flock -s 5
flock -n -s l echo "reader two"
flock -n -x l echo never || echo "no writer"
### the script locks itself
[ "${LOCKED:-}" = yes ] || exec env LOCKED=yes flock -en "$0" bash "$0" "$@" || exit 1
echo "alone"
flock -n "$0" echo never || echo "code $?"
### flock usage errors
flock; echo "code $?"; flock l; echo "code $?"; flock 9; echo "code $?"; flock none/l true; echo "code $?"
flock l -c; echo "code $?"; flock -n; echo "code $?"; flock -w x l true; echo "code $?"; flock -z l true; echo "code $?"
### the lock is released when the last descriptor closes
exec 9> l; flock 9
sleep 20 & exec 9>&-
flock -n l echo never || echo "the job still has it"
kill $!; wait; flock -n l echo free
### the lock ends with the subshell
(flock -n 9 || exit 1; echo inside) 9> l; (flock -n 9 || exit 1; echo "inside again") 9> l
{ flock 9; flock -n l echo never || echo held; } 9> l; flock -n l echo free
### a directory is locked, and its names do not matter
mkdir d; ln -s d e; exec 7< d; flock -x 7; flock -n e echo never || echo "the same folder"; flock -n ./d/../d true; echo "code $?"
### a copy of the descriptor is the same lock
exec 8> l 9>&8; flock 8; flock -n 9 && echo "mine already"; flock -u 9; flock -n l echo free
### upgrading a shared lock
exec 5> l 6> l; flock -s 5; flock -s 6; flock -n -x 5 || echo "another reads"; flock -u 6; flock -n -x 5 && echo alone
### only one backup at a time
#!/bin/bash
exec 200> backup.lock
if ! flock -n 200; then echo "a backup is running" >&2; exit 1; fi
cat > other.sh <<'EOF'
exec 200> backup.lock
flock -n 200 || { echo "a backup is running" >&2; exit 1; }
echo never
EOF
bash other.sh 200>&-; echo "code $?"
echo "backup done"
### a lock by a named descriptor
exec {fd}> l; flock -n "$fd" && echo "locked by $fd"; flock -n l true || echo taken; exec {fd}>&-; flock -n l echo free
### the exit code is the command's
flock l false || echo "code $?"; flock l sh -c 'exit 7'; echo "code $?"; echo text | flock l cat; flock -x -w 5 l printf '%s\n' a 'b c'
