### set -e exits at the first failure
set -e
echo one
false
echo never
### set -e ignores conditions
set -e
if false; then :; fi
false || echo "or"
! true
[ 1 = 2 ] && echo no
echo end
### set -e and a function in a condition
set -e
f() { false; echo "goes on"; }
f || echo never
f && echo and
### set -e and a substitution
set -e
x=$(false; echo a); echo "$x"
x=$(exit 4)
echo never
### set -e and local
set -e
f() { local x=$(false); echo "not noticed"; }
f
### set -e in a subshell
set -e
(false; echo never) || echo caught
(false)
echo never
### set -e and arithmetic
set -e
n=0
((n++)) || true
echo "$n"
n=0
((n++))
echo never
### set -u
set -u
echo "${x:-default}"
echo "$x"
echo never
### set -u and arguments
set -u
echo "$#" "$*"
echo "$1"
### set -o pipefail with set -e
set -eo pipefail
echo a | grep a
echo a | grep b | cat
echo never
### strict mode
set -euo pipefail
IFS=$'\n\t'
list="a b
c"
for x in $list; do echo "<$x>"; done
### set -x shows commands
set -x
x=1
echo "value $x" a
[ "$x" = 1 ] && echo yes
{ set +x; } 2> /dev/null
echo quiet
### set -x with a custom PS4
PS4='+ line $LINENO: '
set -x
echo a
### set -x to a file
exec 9> trace
BASH_XTRACEFD=9
set -x
echo a
set +x
cat trace
### set -x and loops, tests, functions
f() { local a=$1; echo "$a"; }
set -x
for i in 1 2; do f "$i"; done
[[ $i == 2 && -n $i ]]
((i > 1))
case $i in 2) : two ;; esac
### set -v shows lines
set -v
echo a
set +v
### set -n runs nothing
echo one
set -n
echo never
### set -f keeps patterns
touch a.db
set -f; echo *.db
set +f; echo *.db
### set -a exports
set -a
NAME=lab
set +a
OTHER=x
bash -c 'echo "$NAME [$OTHER]"'
### an env file is loaded
cat > app.env <<X
DB_HOST=db1
DB_PORT=5432
X
set -a; . ./app.env; set +a
sh -c 'echo "$DB_HOST:$DB_PORT"'
### set -C, and an option's state
set -C
[[ -o noclobber ]] && echo on
set +C
[[ -o noclobber ]] || echo off
### option letters in $-
set -eu
case $- in *e*u*) echo "e and u" ;; esac
### an unknown option
set -o nosuch
echo "code $?"
### an unknown letter
set -Z
echo "code $?"
### shopt on and off
shopt -s extglob; shopt extglob
shopt -q extglob && echo on
shopt -u extglob; shopt -q extglob || echo off
### an unknown shopt
shopt -s nosuch
echo "code $?"
### bash -e and -x
printf 'echo one\nfalse\necho two\n' > s.sh
bash -e s.sh; echo "code $?"
bash -x s.sh
### bash -c with arguments
bash -c 'echo "$0 $1 $#"' name a b
bash -ec 'false; echo never'; echo "code $?"
### bash -n only checks syntax
printf 'echo a\nif true; then\n' > s.sh
bash -n s.sh; echo "code $?"
### bash -u
bash -uc 'echo "$nothing"'; echo "code $?"
### bash reads from its input
echo 'echo "fed $1"' | bash -s arg
### bash with a missing file
bash none.sh; echo "code $?"
### a script with its own options
printf '#!/bin/bash -e\necho one; false; echo two\n' > e.sh
chmod +x e.sh; ./e.sh; echo "code $?"
### a non-executable script
echo 'echo hi' > s.sh
./s.sh; echo "code $?"
bash s.sh
### a script without a shebang
echo 'echo "no shebang $1"' > s; chmod +x s; ./s a
### a missing interpreter
printf '#!/no/such/shell\necho a\n' > s; chmod +x s
./s; echo "code $?"
### set without options sets arguments
set -- -a -b; echo "$#"
set a b c; echo "$3"
set --; echo "$#"
### alias in a script needs its option
alias hi='echo hello'
hi; echo "code $?"
shopt -s expand_aliases
alias hi='echo hello'
hi there
### errexit is not inherited by substitutions
set -e
echo "$(false; echo still)"
shopt -s inherit_errexit
echo "[$(false; echo still)]"
### an alias over two lines
shopt -s expand_aliases
alias ec='echo a \
  b'
ec
unalias ec
ec 2> /dev/null; echo "code $?"
### an alias with an assignment in front
shopt -s expand_aliases
alias show='LEVEL=3 sh -c "echo \$LEVEL"'
show
alias show
### getopt puts options in order
parse() { getopt -o hvd:k:: --long help,dir:,keep::,dry-run -n backup -- "$@"; echo "code $?"; }
parse -d '/a b' rest --keep=3 -vh "it's"; parse --dr -k -k2 -- -x; parse -x; parse --dir; parse
getopt ab: -a -b 1 c; getopt -T; echo "code $?"; getopt -o +a -- -a b -a; getopt -q -o a -- -b; echo "code $?"
eval set -- "$(getopt -o '' -l dir: -- --dir "x'y" z)"; printf '<%s>' "$@"; echo
### contexts in which set -e is ignored
set -e; f() { false; echo in; }; f || echo no; if f; then :; fi; x=$(f); echo $x; [ a = b ] && echo no; { false && true; }; ! f; false | true; g() { [ a = b ] && echo no; }; g; echo unreachable
### getopts restarts on fewer arguments
set -- -a -b; while getopts ab name; do :; done
set --; getopts ab name; echo "$OPTIND"
### scripts detect GNU tools
for tool in date stat sort head tail sha256sum readlink timeout sleep cp ls; do $tool --version | grep -o 'GNU coreutils'; done
for tool in find xargs tar diff; do $tool --version | head -1 | grep -o '(GNU [a-z]*)'; done
if date --version > /dev/null 2>&1; then date -d '2026-01-08 7 days ago' +%F; else date -v-7d +%F; fi
gzip --version > /dev/null && gunzip --help > /dev/null && echo gzip
### --help is ordinary as an option value or a wrapped command's argument
echo --help > f; timeout 5 grep -ce --help f; echo a | xargs echo --version; flock f printf '%s\n' --help; find . -name --help; date -d --help
tar cf a.tar --exclude --help f; tar tf a.tar; head -- --help
