### cleanup on exit
tmp=$(mktemp -d)
trap 'rm -rf "$tmp"; echo cleaned' EXIT
[ -d "$tmp" ] && echo working
### the code survives the trap
trap 'echo "ends with $?"' EXIT
exit 3
### the trap's own exit wins
trap 'exit 7' EXIT
exit 3
### the ERR trap
trap 'echo "line $LINENO failed with $?"' ERR
true
false
(exit 4)
if false; then :; fi
false || true
echo end
### the ERR trap with set -e
set -e
trap 'echo "error in line $LINENO"' ERR
trap 'echo bye' EXIT
echo one
false
echo never
### errors in functions need errtrace
trap 'echo caught' ERR
f() { false; echo on; }
f
set -E
f
### a signal to itself
trap 'echo got TERM' TERM
kill -TERM $$
echo on
### several signals
trap 'echo signal; exit 1' INT TERM HUP
kill -HUP $$
echo never
### a signal without a trap
kill -TERM $$
echo never
### an ignored signal
trap '' TERM
kill $$
echo "still here"
trap - TERM
### resetting a trap
trap 'echo no' EXIT
trap - EXIT
echo end
### trap -p
trap 'echo bye' EXIT
trap 'rm -f "a b"' INT
trap -p
trap - EXIT
### variables expanded when a trap is set and when it runs
x=1
trap "echo double $x" EXIT
x=2
(trap 'echo single $x' EXIT; x=3)
### a subshell does not inherit the exit trap
trap 'echo outer' EXIT
(echo inside)
$(exit 2)
echo "code $?"
### a function as a handler
finish() { local code=$?; echo "finish $code"; exit "$code"; }
trap finish EXIT
ls none 2> /dev/null
### a lock is released on exit
mkdir lock
trap 'rmdir lock' EXIT
[ -d lock ] && echo locked
### the debug trap
trap 'echo "> $BASH_COMMAND"' DEBUG
x=1
echo "$x"
trap - DEBUG
### the RETURN trap
f() { trap 'echo left' RETURN; echo in; }
f
trap - RETURN
### a trap kills a child
sleep 30 &
pid=$!
trap 'kill "$pid" 2> /dev/null; echo stopped' EXIT
echo started
### a signal interrupts wait
trap 'echo usr1' USR1
sleep 20 & long=$!
(sleep 1; kill -USR1 $$) &
wait $long
echo "code $(($? > 128))"
kill $long
### a later trap replaces an earlier one
trap 'echo one' EXIT
trap 'echo two' EXIT
### a trap for a signal that does not exist
trap 'echo' NOSUCH
echo "code $?"
### errors under a trap in a pipe
set -eo pipefail
trap 'echo "failed: $BASH_COMMAND"' ERR
echo a | grep -q b
echo never
### exit inside a function runs the trap
trap 'echo cleanup' EXIT
die() { echo "error: $*" >&2; exit 1; }
die "no backup"
### unbound variables run the trap too
set -u
trap 'echo "cleanup $?"' EXIT
echo "$missing"
echo never
### the line and the command of a failure
trap 'echo "line $LINENO: $BASH_COMMAND"' ERR
true | false
x=$(false)
[[ a == b ]]
(( 0 ))
f() {
  return 1
}
f
true |
  false
false > /dev/null
### the line of a subshell that fails
trap 'echo "line $LINENO"' ERR
true
( exit 1 )
(
  exit 1
)
### a pipe that fails in a function
set -Eeuo pipefail; trap 'echo "failed: $BASH_COMMAND at $LINENO code $? in ${FUNCNAME[0]:-main} ${PIPESTATUS[*]}"' ERR
f() {
  true | false
}
f
### a trap is kept in a variable
f() { trap 'echo ret; trap - RETURN' RETURN; echo f; }; f; trap 'rc=$?; echo "exit $rc"; exit $rc' EXIT; trap '' HUP; trap -p HUP; old=$(trap -p EXIT); echo "${old:0:7}"; trap 'echo t; exit 143' SIGTERM SIGINT 3; kill $$; sleep 1
### set -E passes the ERR trap to subshells
set -E
trap 'echo "line $LINENO" >&2' ERR
(false; echo inside)
size=$(false; echo 1)
false | true
false & wait
echo "$size"
### a failure in the ERR trap exits a script under set -e
set -e
trap 'echo cleaning; rm missing 2> /dev/null; echo "not here"' ERR
(exit 3)
### signals by number
trap 'echo ended' 0 1 2 3 6 11 15
trap -p ABRT SEGV
trap : 99; echo $?
### the debug trap leaves the last exit code alone
trap ':' DEBUG
(exit 3) || code=$?
false | true; echo "$code ${PIPESTATUS[*]}"
