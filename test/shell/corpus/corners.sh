### a nested substitution with quotes in quotes
echo "$(echo "$(echo "a  b")" "$(printf '%s' "c  \"d\"")")"
### a case inside a substitution
x=$(case a in a) echo "in (a)" ;; b) echo no ;; esac); echo "$x"
### a comment inside a substitution
x=$(
  # it's a comment with a ' in it
  echo ok
); echo "$x"
### a here-document inside a loop inside a substitution
out=$(for n in 1 2; do cat <<X; done
n=$n
X
); echo "$out"
### an expansion inside a pattern
f=backup.2026.tar; ext=tar; p='backup.*'
echo "${f%.$ext}" "${f#$p}" "${f#"$p"}" "${f%%.*}"
### a default with an expansion and a command
unset a; b=set
echo "${a:-${b:+${b}-x}}" "${a:-$(echo cmd)}" "${a:=`echo tick`}" "$a"
### slices of the arguments, including empty ones
set -- a b c d
echo "${@:0:1}" "${@:2:2}" "[${@:5}]" "${#@}" "${*: -2:1}"
### quotes that are removed and kept in replacements
s="a b"; q='"'
echo "${s/ /"$q"}" "${s/ /\"}" "${s// /\/}" ${s/ /'$q'}
### an ampersand in a replacement
s=abc; shopt -u patsub_replacement 2> /dev/null
echo "${s/b/<&>}"
### unset versus empty in all forms
e=; unset u
echo "1${e-x}2${e:-x}3${u-x}4${u:-x}5${e+y}6${e:+y}7${u+y}8${u:+y}"
### splitting at colons keeps empty fields
IFS=:; p="/a::/b:"; for d in $p; do echo "[$d]"; done
### splitting on whitespace and another separator
IFS=' ,'; s=' a , b,,c '; set -- $s; echo "$#"; printf '<%s>' "$@"; echo
### IFS that is empty, and unset
s='a b'; IFS=; set -- $s; echo "$#"; unset IFS; set -- $s; echo "$#"
### joined by IFS in several places
IFS=-; set -- a b c; x=$*; y="$*"; z=$@; echo "$x" "$y" "$z"; a=("$*" $*); echo "${#a[@]}"
### an unquoted list in an assignment and a test
a=(x y); b=${a[@]}; echo "$b"; [[ ${a[*]} == 'x y' ]] && echo same
### globs in a variable and in quotes
touch 'a*b' axb; p='a*b'
echo $p; echo "$p"; echo "a*"b; ls a\*b
### a class with a bracket and a dash
touch a-b a]b acb
echo a[-]b a[]]b a[!-]b a[^c]b
### braces with quotes and escapes
echo {a,"b c",'d,e'} {a\,b,c} a{,}b {,x}
### braces in an assignment stay
x={a,b}; echo "$x"; y=({a,b}); echo "${#y[@]}"
### a redirection in the middle of words
echo a > f b 2>&1 c; cat f
### an array after a command is a syntax error
echo a=1 b=(2) 2> /dev/null
### assignments with a redirection only
x=5 > f; echo "$x"; ls f
### a command that expands to nothing
$(true) ; echo "$?"; $(false); echo "$?"; "" ; echo "$?"
### the exit code of an assignment with a substitution
x=$(exit 3); echo "$?"; x=$(exit 3) y=1; echo "$?"; x=1; echo "$?"
### functions that are defined in functions
a() { b() { echo inner; }; }; b 2> /dev/null; echo "$?"; a; b
### a function with other bodies
f() if [ "$1" ]; then echo "$1"; else echo none; fi; f x; f
g() for i; do echo "$i"; done; g 1 2
h() ((${1} > 3)); h 5 && echo big
### a loop with a redirection, a pipe and a background
for i in 3 1 2; do echo "$i"; done > f; while read -r x; do echo "<$x>"; done < f | sort
for i in 1; do echo bg; done & wait
### conditions over several lines
if [ 1 = 1 ] &&
  [ 2 = 2 ] ||
  false
then echo yes
fi
[[ a = a &&
  b = b ]] && echo "and yes"
### reserved words as arguments and names
echo if then else fi for do done { } ! in case
if=1; echo "$if"; for in in in; do echo "$in"; done
### a list that ends in a background job
true; false & wait $!; echo "$?"
### a negated pipe and set -e
set -e; ! false | true; echo "one $?"; ! true; echo two
### the code of an if without an else, and of loops
false; if false; then :; fi; echo "$?"; while false; do :; done; echo "$?"; for x in; do :; done; echo "$?"
### return in a loop of a function in a pipe
f() { seq 5 | while read -r n; do [ "$n" = 3 ] && return 7; echo "$n"; done; echo "code $?"; }; f
### exit in several places
(exit 3) || echo "$?"; { (exit 4); } ; echo "$?"; x=$(echo a; exit 5; echo b); echo "$x $?"; echo x | (exit 6); echo "$?"
### double parentheses that are two subshells
( (echo a); (echo b) ); ((1)) && echo c; ( ( exit 3 ) ); echo "$?"
### arithmetic with strings, quotes and assignments
x=3; echo $(( "x" + 1 )) $(( $x$x )) $(( x = x > 2 ? 10 : 20 )) "$x" $(( x += 1, x * 2 ))
### arithmetic with recursive variable references
a=b; b=c; c=7; echo $((a)) $((a + 1)); d=(1 2 3); echo $((d[1] + d[-1]))
### a for loop with empty parts
i=0; for ((; ; )); do ((i++ > 2)) && break; done; echo "$i"; for ((i = 0, j = 9; i < j; i += 3, j--)); do echo "$i $j"; done
### local arrays and maps
f() { local -a l=(1 2); local -A m=([k]=v); l+=(3); echo "${#l[@]} ${m[k]}"; }; l=x; f; echo "$l"
### declare -g and unset of a function's variables
f() { declare -g G=global; local L=1; unset L; L=2; }; f; echo "$G [${L-none}]"
### a name reference to an item and to a map
declare -A m=([a]=1); declare -n r=m; r[b]=2; echo "${#m[@]} ${r[a]}"; v=(1 2); declare -n i='v[1]'; i=9; echo "${v[@]}"
### sparse arrays, negative indexes and appending
a=([2]=x [5]=y z); echo "${!a[@]}"; a[-1]+=w; echo "${a[@]}"; a+=([1]=b); echo "${a[*]}"; unset 'a[-1]'; echo "${#a[@]}"
### quoting, trimming and measuring every element
a=("x  y" 'z"' "it's"); echo "${a[@]@Q}"; echo "${a[@]%?}"; echo "${#a[0]} ${#a[2]}"
### the @K transformation
declare -A m=([one]=1); echo "${m[@]@K}"; a=(x "y z"); echo "${a[@]@K}"
### a regular expression with spaces, classes and alternatives
s='key = some value'
[[ $s =~ ^([a-z]+)[[:space:]]*=[[:space:]]*(.*)$ ]] && printf '<%s>' "${BASH_REMATCH[@]}"; echo
[[ "a b" =~ a\ b ]] && echo 1; [[ ab =~ ^(a|x)(b|y)?(c)?$ ]] && echo "${#BASH_REMATCH[@]} [${BASH_REMATCH[3]}]"
### a pattern list of extended globs in tests
[[ foo.tar.gz == *.@(tar.gz|zip) ]] && echo 1; [[ aab == +(a)b ]] && echo 2; [[ x != !(x) ]] && echo 3; [[ "" == ?(a) ]] && echo 4
### several here-documents, strings and files in a loop
while read -r a <&3 && read -r b <&4; do echo "$a-$b"; done 3<<X 4<<< $'1\n2'
x
y
X
### printf with many conversions
printf '%s %s\n' a b c; printf '%3d|%-3s|%03x\n' 5 a 10 6 b 11; printf '%s\n'; printf '%b' 'a\0101\n'
### echo with unusual arguments
echo -e -n 'a\n'; echo -nn b; echo; echo - ; echo -z; echo -e 'a\x4' 'b\101' '\u263a'
### traps in functions, subshells and substitutions
trap 'echo "exit $?"' EXIT
x=$(trap 'echo inner' EXIT; echo a); echo "$x"; (trap - EXIT; exit 2); (trap 'echo sub' EXIT); f() { exit 4; }; f
### an error in the middle of a pipe with set -e and a trap
set -eo pipefail; trap 'echo "bye $?"' EXIT
seq 3 | grep 2 | cat; seq 3 | grep 9 | cat; echo never
### eval with quotes, newlines and a function
eval "f() {
  echo \"in f: \$1\"
}"; f 'a b'; cmd='echo "x  y" | tr x z'; eval "$cmd"; eval; echo "$?"
### arguments that look like options and operators
set -- -n; echo "$@" x; test "$1" = -n && echo yes; [ -n ] && echo one; [ ! ] || echo two; [ -z ] && echo three
### test with three and four words
[ ! = x ] || echo a; [ '(' = '(' ] && echo b; [ ! -n '' ] && echo c; [ -f = -f ] && echo d; [ a -a '' ] || echo e
### time, negation and groups as commands
! { true; false; } && echo a; { echo b; } 2>&1 | cat; if ! [[ a == b ]]; then echo c; fi
### line numbers in errors inside functions and blocks
f() {
  none-a
}
f
{
  none-b
}
### an unbound item and an unbound map
set -u; declare -A m; a=(1)
echo "${a[0]} ${m[x]-none} ${a[3]:-gap}"
echo "${m[x]}"; echo never
### a very long line and many arguments
x=$(printf 'a%.0s' {1..5000}); echo "${#x}"; set -- {1..2000}; echo "$# ${2000}"; echo {1..3000} | wc -w
### a deep recursion and a long loop
f() { (($1 == 0)) && return; f $(($1 - 1)); }; f 200; echo "$?"; n=0; for i in {1..2000}; do ((n += i)); done; echo "$n"
### syntax errors of several kinds in other shells
for s in 'if' 'if x; then fi' 'for 1a in b; do :; done' 'while do done' 'a && ' '( a' 'case x in' 'a |' '} a' 'f( { :; }' 'echo ${' 'done' '[[ a' '((1' ';;'; do
  bash -c "$s" 2> /dev/null; echo "$? $s"
done
### a for loop with an invalid variable name
for a.b in 1; do echo never; done; echo "code $?"
### a descriptor moved, copied and closed
exec 4>&1 5>&4 4>&-; echo five >&5; { echo four >&4; } 2> /dev/null || echo closed; exec 5>&-
### a function's output kept apart from its errors
f() { echo out; echo err >&2; return 3; }
{ err=$(f 2>&1 >&3 3>&-); code=$?; } 3> out; echo "$(cat out) $err $code"
### redirections of compound commands in their order
{ echo a; echo b >&2; } > x 2> y; (echo c; echo d >&2) >> x 2>> y; if :; then echo e; fi >> x; cat x y
### input shared by two commands of a group
printf '1\n2\n3\n4\n' | { read -r a; head -n 1 > /dev/null; read -r b; echo "$a [$b]"; }
### a loop reads what its commands write
echo 1 > f; n=0; while read -r x; do ((++n < 4)) && echo "$((x + 1))" >> f; done < f; cat f; echo "$n"
### an exit code of a process substitution is not seen
cat <(echo a; exit 3); echo "$?"; while read -r x; do echo "$x"; done < <(printf 'p\nq\n'); echo "$?"
### tee into several process substitutions
printf 'b\na\n' | tee >(sort > s) >(wc -l > n) > /dev/null; while ! [ -s s ] || ! [ -s n ]; do sleep 0.02; done; cat s n
### options of set in a function and a subshell
f() { set -f; }; touch a; f; echo *; (set +f; echo *); echo *; local=1; echo "$local"
### local - restores the options
f() { local -; set -f; echo *; }; touch a; f; echo *
### set -e in functions, groups and tests
set -e
f() { false; echo "f goes on"; }
if f; then echo "as a condition"; fi
{ false; echo "in a group"; } || true
[ -n "$(false)" ] || echo "in a test"
x=$(f); echo "never: $x"
### set -u with lists and lengths
set -u; a=(); echo "${#a[@]} [${a[*]}] ${a[@]+x}"; set --; echo "$# [$*]"; echo "${#none}"; echo never
### set -x with quotes, redirections and assignments
set -x; a='b c' d= ; x=1 true "$a" '' "it's" > /dev/null; a+=e; b=(1 '2 3'); : $((1 + 1)) $(echo in)
### a pattern with a quote, a backslash and a variable
p='a*'; for s in 'a*' ab 'a\*'; do case $s in "$p") echo "text $s" ;; $p) echo "pattern $s" ;; esac; done
case '\' in \\) echo backslash ;; esac; case 'a b' in a\ b) echo space ;; esac; case ']' in []]) echo bracket ;; esac
### longest and shortest prefix and suffix removal
s=/a/b/a/b; echo "${s#*/}" "${s##*/}" "${s%/*}" "${s%%/*}|" "${s%%+(/b)}" "${s/%b/X}" "${s/#\/a/X}" "${s//[!\/]/.}"
### a replacement with patterns from variables
s='a.b.c'; from=. to='*'; echo "${s//$from/$to}"; p='?b'; echo "${s/$p/-}" "${s/"$p"/-}"; touch x; echo ${s//$from/$to}
### case conversion with a pattern
s='hello world'; echo "${s^[hw]}" "${s^^[ol]}" "${s^?}"; a=(one two); echo "${a[@]^}" "${a[*]^^t}"; declare -c c='ab CD' 2> /dev/null; echo "$c"
### lengths of strings, arrays and arguments
a=(x yyy); set -- p qq; s='日本'; echo "${#a}" "${#a[1]}" "${#a[@]}" "${#@}" "${#1}" "${#s}" "${##}" "${#?}"
### special variables inside a function with its own arguments
f() { echo "$0 $# $1 $FUNCNAME"; g "$@" 3; }; g() { shift; echo "$# $* ${FUNCNAME[*]}"; }; f 1 2
### all arithmetic operators
echo $((7 & ~2 | 8 ^ 1)) $((1 << 3 >> 1)) $((5 > 3 == 1)) $((!0 + 1)) $((- -3)) $((+-+2)) $((2 + 3 * 4 - 8 / 3 % 2)) $((1 ? 2 ? 3 : 4 : 5)) $((0 && 1 / 0)) $((1 || 1 / 0))
### arithmetic in offsets and subscripts
a=(a b c d); s=abcdef; n=1; echo "${s:n+1:n*2}" "${a[n<<1]}" "${a[@]:n:2}"; printf '%d\n' $((n++)) $((n++)); [[ n -eq 3 ]] && echo three; a[n-1]=z; echo "${a[*]}"
### hexadecimal, binary and large numbers
echo $((0xFF & 0x0F)) $((2#101 + 8#17 + 64#_)) $((0x7fffffffffffffff)) $((9223372036854775807 * 2)) $((-9223372036854775807 - 1)) $((1 << 63)) $((1 << 64))
### arithmetic errors
for e in '1 +' '1 2' '(1' '1)' 'a b' '5 = 3' '1 ? 2' '09' '2#3' '1 % 0' '2 ** -1' '@'; do (echo "$(($e))") 2> /dev/null; echo "$? $e"; done
### the code of let, double parentheses and expr
let 'x = 0'; echo "$?"; let 'x = 0' 'y = 2'; echo "$?"; ((x = 0)); echo "$?"; expr 0 > /dev/null; echo "$?"; expr a : b > /dev/null; echo "$?"
### jobs that write while the script continues
{ until [ -e go ]; do sleep 0.01; done; echo second; } & echo first; touch go; wait; echo third
### wait for a job that has already exited
(exit 6) & p=$!; sleep 0.05; (exit 7) & wait $!; echo "$?"; wait "$p"; echo "$?"; wait "$p"; echo "$?"
### wait -n in a loop
for c in 1 2 3; do (exit "$c") & while kill -0 $! 2>/dev/null; do sleep 0.01; done; done
while wait -n; c=$?; ((c != 127)); do ((sum += c)); done; echo "$sum"
### wait -p stores the finished job's PID
(exit 4) & p=$!; while kill -0 $! 2>/dev/null; do sleep 0.01; done
wait -n -p which; echo "$?"; [ "$which" = "$p" ] && echo same
### a trap that is set in a trap, and one that fails
trap 'trap "echo second" EXIT; echo first; false' EXIT; exit 0
### simultaneous signals
trap 'echo a' USR1; trap 'echo b' USR2; kill -USR1 $$; kill -USR2 $$; kill -s USR1 $$; kill -10 $$; echo end
### kill with a missing or invalid signal
kill -n; echo "code $?"; kill -s; echo "code $?"; kill -s -n; echo "code $?"; kill -NONE 1; echo "code $?"
### a trap of a child that gets a signal
bash -c 'trap "echo child; exit 9" TERM; echo ready; while :; do sleep 0.02; done' > out & p=$!
until grep -q ready out 2> /dev/null; do sleep 0.02; done; kill "$p"; wait "$p"; echo "$?"; cat out
### where the ERR trap fires
trap 'echo "err $?"' ERR; f() { return 2; }; f; f || :; f && :; ! f; x=$(exit 3); (exit 4); false | true; true | false; [ 1 = 2 ]; ((0)); echo end
### a source that fails half way
printf 'a=1\nif then\nb=2\n' > s; . ./s 2> /dev/null; echo "$? $a [$b]"
### a script called by its path and by PATH
mkdir bin; printf 'echo "$0 $1 ${BASH_SOURCE[0]}"\n' > bin/s; chmod +x bin/s; bin/s 1; PATH=bin:$PATH; s 2; bash bin/s 3; . bin/s 4
### caller and its lines
f() { caller; caller 0; }; g() {
  f
}
g
### command, builtin and enable
echo() { printf 'mine\n'; }; echo a; command echo b; builtin echo c; unset -f echo; echo d; builtin none; printf '%s\n' "$?"
### mapfile with a callback and other options
printf '1\n2\n3\n4\n' > f; cb() { echo "at $1: $2"; }; mapfile -t -c 2 -C cb a < f; echo "${#a[@]}"; mapfile -t -d '' b < <(printf 'x\0y z\0'); echo "${b[1]}"; mapfile -u 3 -t c 3< f; echo "${c[3]}"
### read with several separators and a remainder
IFS=', ' read -r a b c <<< ' 1 , 2,,3 , 4 '; echo "[$a][$b][$c]"; IFS=: read -r a b <<< '1:2:3:'; echo "[$a][$b]"; IFS=: read -r a b <<< '1:2:'; echo "[$a][$b]"
### getopts with grouped options, called twice
f() { local OPTIND=1 o; while getopts :ab:c o "$@"; do echo "$o ${OPTARG-}"; done; shift $((OPTIND - 1)); echo "rest $*"; }; f -acb x y; f -b; f -d -- -a; f x -a
### getopts after a return in the middle of grouped options
f() { local OPTIND=1 o; getopts ab o "$@"; echo "$o $OPTIND"; }; f -ab; f -a; f -ba; f -ab
### names of JavaScript properties as a user and as a character class
echo ~constructor ~__proto__; echo a | tr '[:constructor:]' b; echo "code $?"
### type and command -v of everything
f() { :; }; alias l=ls; for n in f cd for ls none l; do type -t "$n"; command -v "$n"; done; type -a echo | head -n 1
### the output of export, readonly and declare
export E='a b'; readonly R="x'y"; declare -i I=3; declare -a A=(1 '2 3'); declare -p E R I A; declare -p none; echo "$?"
### the last exit code inside of blocks
if false; then :; else echo "$?"; fi
false; for i in 1 2; do echo "$?"; done
false; for ((i = 0; i < 2; i++)); do echo "$?"; done
case $(echo a; exit 3) in a) echo "$?" ;; esac
false; case a in b) ;; esac; echo "$?"; false; case a in a) ;; esac; echo "$?"
false; for i in; do :; done; echo "$?"; false; if false; then :; fi; echo "$?"
### a joined array keeps its empty elements
a=(7 "" x ""); b=${a[@]}; c=x${a[@]}y; echo "[$b] [$c]"; a[1]=${a[@]}; echo "${a[1]}"
### a sparse array is sliced by index
a=([3]=x [5]=y [9]=z); echo "${a[@]:1}" "|" "${a[@]:4:1}" "|" "${a[@]: -1}" "|" "${a[*]:5}" "|" "${#a[@]}"
### reading a directory, and symlink loops
mkdir d; read -r x < d; echo "$?"; mapfile a < d; echo "$?"; ln -s b a; ln -s a b
[ -e a ]; echo "$?"; [ -L a ]; echo "$?"; [[ a -nt d ]]; echo "$?"; ./a; echo "$?"; PATH=$PWD:$PATH; a; echo "$?"; cd a; echo > a; . ./a; echo "$?"
