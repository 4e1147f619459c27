### arguments and their number
f() { echo "$# $1 $2"; }
f a b c
function g { echo "g $*"; }
g 1 2
### the return code
ok() { return 0; }; bad() { return 3; }
ok && echo fine
bad; echo "code $?"
### without return, the last command sets the exit code
f() { false; }; f; echo $?
f() { false; echo x; }; f; echo $?
### local variables
x=outer
f() { local x=inner; echo "$x"; }
f; echo "$x"
### inner functions see the locals of outer ones
a() { local v=1; b; }
b() { echo "v=$v"; v=2; }
a; echo "[$v]"
### local hides an exit code
f() { local out=$(exit 3); echo "$?"; local o2; o2=$(exit 3); echo "$?"; }
f
### output as a result
double() { echo $(($1 * 2)); }
n=$(double 21); echo "$n"
### recursion
fact() { (($1 <= 1)) && echo 1 || echo $(($1 * $(fact $(($1 - 1))))); }
fact 10
### a redefinition replaces the function
f() { echo one; }
f() { echo two; }
f
### a call before the definition
f
f() { echo late; }
f
### a function overrides a command
ls() { echo "my ls $*"; }
ls -l
command ls
unset -f ls
### arguments replaced by set
set -- a b c
f() { set -- x; echo "$1 $#"; }
f; echo "$1 $#"
### shift through the arguments
f() { while [ $# -gt 0 ]; do echo "$1"; shift; done; }
f a 'b c' d
### shift too far
set -- a
shift 2; echo "code $? $#"
### a redirection belongs to the function
log() { echo "to the log"; } >> app.log
log; log; cat app.log
### a function as a filter
upper() { tr a-z A-Z; }
echo hello | upper
### a body in parentheses is a subshell
f() (cd /; x=2; pwd)
x=1; f; [ "$PWD" = "$HOME" ] && echo "still here $x"
### FUNCNAME and the caller
inner() { echo "${FUNCNAME[0]} from ${FUNCNAME[1]} line ${BASH_LINENO[0]}"; }
outer() { inner; }
outer
### type classifies names
f() { :; }
type -t f cd ls if none
type f
### shown by declare
f() { local a=1; echo "$a"; }
declare -f f
### exported to another shell
hi() { echo "hi $1"; }
export -f hi
bash -c 'hi there'
### several results through named variables
split() { printf -v "$2" '%s' "${1%%:*}"; printf -v "$3" '%s' "${1##*:}"; }
split m1:2379 host port
echo "$host $port"
### getopts
parse() {
  local OPTIND opt
  while getopts ':d:n:v' opt; do
    case $opt in
      d) echo "dir $OPTARG" ;;
      n) echo "keep $OPTARG" ;;
      v) echo verbose ;;
      :) echo "-$OPTARG needs a value" ;;
      ?) echo "unknown -$OPTARG" ;;
    esac
  done
  shift $((OPTIND - 1))
  echo "rest: $*"
}
parse -v -d /backup -n7 file
parse -x -d
### getopts prints its own errors
while getopts a:b opt; do echo "$opt"; done < /dev/null
set -- -z -a
while getopts a:b opt; do echo "$opt"; done
### parsing long options manually
set -- --dir=/b --keep 5 -v name
while [ $# -gt 0 ]; do
  case $1 in
    --dir=*) dir=${1#*=} ;;
    --keep) keep=$2; shift ;;
    -v) verbose=1 ;;
    -*) echo "unknown $1" >&2; exit 2 ;;
    *) name=$1 ;;
  esac
  shift
done
echo "$dir $keep $verbose $name"
### a usage function ends the script
usage() { echo "usage: ${0##*/} [-h] FILE" >&2; exit "${1:-1}"; }
[ $# -gt 0 ] || usage 64
echo never
### return outside of a function
return 3
echo "code $?"
### a function with a dash in its name
log-line() { echo "line: $1"; }
log-line a
### main at the end
main() { echo "main with $#"; helper; }
helper() { echo "helper"; }
main "$@"
### a default argument
greet() { local who=${1:-world}; echo "hello $who"; }
greet; greet lab
### a function that reads its input line by line
number() { local i=0 l; while IFS= read -r l; do echo "$((++i)) $l"; done; }
printf '  a\nb\n' | number
### BASH_SOURCE in a library and its functions
mkdir lib
cat > lib/common.sh <<'END'
here() { dirname "${BASH_SOURCE[0]}"; echo "$(echo "${BASH_SOURCE[*]}")"; caller 0; }
needs() { eval 'missing-command'; }
END
. lib/common.sh
outer() { here; }
outer; needs
