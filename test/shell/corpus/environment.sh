### exported or not
A=1; export B=2
bash -c 'echo "[$A] [$B]"'
### for one command only
A=1
A=2 bash -c 'echo "$A"'; echo "$A"
A=3 eval 'echo "$A"'; echo "$A"
### for one command, but expanded before
x=old
x=new echo "$x"
### several at once
A=1 B='two words' C= bash -c 'echo "$A/$B/$C/${D-unset}"'
### env adds and removes variables
env A=1 sh -c 'echo "$A"'
env -i A=1 env
export B=2; env -u B sh -c 'echo "[$B]"'
### export -n and export -p
export A=1; export -n A; sh -c 'echo "[$A]"'
export B="it's"; export -p | grep ' B='
### printenv
export A=1; printenv A; printenv NONE; echo "code $?"
### a child cannot change its parent
A=1; export A
bash -c 'A=2; echo "$A"'; echo "$A"
### source changes the current shell
echo 'A=2; cd /' > s; A=1
. ./s; echo "$A $PWD"
### source with arguments
echo 'echo "$# $1"' > s
set -- x; . ./s a b; . ./s; echo "$1"
### source returns early
printf 'echo one\nreturn 5\necho never\n' > s
. ./s; echo "code $?"
### assignments before a function call
f() { echo "$A"; }
A=1 f; echo "[$A]"
### PATH order selects the program
mkdir bin; printf '#!/bin/sh\necho "my date"\n' > bin/date; chmod +x bin/date
PATH="$PWD/bin:$PATH"; date; command -v date | sed "s#$PWD/##"
### an empty or useless PATH
(PATH=; ls); echo "code $?"
(PATH=/nowhere; cat < /dev/null); echo "code $?"
### predefined variables
[ "$HOME" = "$PWD" ] && echo home; echo "$TZ $LC_ALL"; [ "$PPID" -gt 0 ] && echo parent
echo "${BASH_VERSION%%.*}" | grep -c '^[0-9]'; echo "$SHLVL" | grep -c '^[0-9]*$'
### random numbers
[ "$RANDOM" -ge 0 ] && [ "$RANDOM" -lt 32768 ] && echo fine
RANDOM=42; a=$RANDOM; RANDOM=42; [ "$a" = "$RANDOM" ] && echo "the same seed"
### the line number
echo "$LINENO"

echo "$LINENO"
### declare -i, -l, -u and -x
declare -u U=abc; declare -l L=ABC; declare -x X=1
echo "$U $L"; sh -c 'echo "$X"'
### a nameref
a=1; declare -n ref=a; ref=5; echo "$a ${!ref}"
### unset of a local that shadows a global
x=global
f() { local x=local; unset x; echo "[${x-unset}]"; }
f; echo "$x"
### assignments in a row see each other
a=1 b=$a c=$((b + 1)); echo "$a$b$c"
### appending with +=
p=/a; p+=:/b; echo "$p"; declare -i n=1; n+=5; echo "$n"
### underscore is the last argument
echo a b > /dev/null; echo "$_"
mkdir -p x/y && cd "$_" && basename "$PWD"
### a dotenv file without source
cat > .env <<X
A=1
B=two words
# no
X
while IFS= read -r l; do case $l in ''|\#*) ;; *) export "$l" ;; esac; done < .env
sh -c 'echo "$A $B"'
### export from grep and xargs
printf '# c\nA=1\nB=2\n' > .env
export $(grep -v '^#' .env | xargs); sh -c 'echo "$A$B"'
### variables filled into a template
export NAME=m1; printf 'name: ${NAME}\n' > t
eval "echo \"$(cat t)\""
### the subshell's changes are lost
x=1; (x=2; cd /; echo "$x $PWD"); echo "$x"; [ "$PWD" = "$HOME" ] && echo same
### exec replaces the shell
echo before; exec echo "the last words"
echo never
### exec of a missing program
exec none-such
echo never
### a template is filled by envsubst
export A=1 E=é; B=2; echo 'a=$A b=${B} ${E} ${A:-x} $1 $constructor ü' | envsubst; echo '$A $E' | envsubst '${A}'; envsubst -v '$A,${B}'
### compgen lists variables and functions
ETCD_A=1; export ETCD_B=2; compgen -v ETCD_; compgen -e ETCD; f() { :; }; compgen -A function; compgen -W 'save status restore' -- s
compgen -G '*.db' || echo none; touch 'a b.db'; compgen -G '*.db'; compgen -G x.db; echo $?; compgen -G 'a b.db'
### sourced or run, and BASH_ENV
cat > lib.sh <<'X'
(return 0 2>/dev/null) && echo sourced || echo run
[[ ${BASH_SOURCE[0]} != "$0" ]] && return 3
X
. ./lib.sh; echo $?; bash lib.sh; bash -n lib.sh; bash -euxo pipefail -c 'echo $0 $1' a b; sh -c 'echo ok'; BASH_ENV=./lib.sh bash -c : 
### user and host lookups
getent passwd root | cut -d: -f1,3; id -gn root; getent hosts localhost > /dev/null; echo $?; [[ $EUID -eq $UID ]] && echo same; echo ${OSTYPE%%-*}; which -a nothing; echo $?
### getconf and terminal detection
[ "$(getconf _NPROCESSORS_ONLN)" -ge 1 ] && echo y; getconf LONG_BIT; getconf NAME_MAX /; getconf FOO; echo $?; getconf constructor; tty; echo $?; tty -s || echo cron
### env -C and env -S
mkdir d; env -C d pwd; env --chdir=d sh -c 'echo x > f'; env -C none true; echo $?; env -C d/f true; env -C d; env -S 'A=1 printenv A'; env -0 true; echo $?
B=b; export B; env -S 'printf [%s] "one ${B}" '\''${B} \n'\'' a\$b' last; echo; env -S 'echo a\ b'; env -S '-i C=3' | cat; env -i -0 A=1 B=2 A=3 | od -c; env - A=1; env -u B -S 'printenv B'; echo $?
### uname with long options
uname --kernel-name; uname -so; [ "$(uname --machine)" = "$(arch)" ] && echo same; uname -x; uname s; echo $?
### assignments before a command see each other
HOST=m1 URL=https://$HOST:2379 printenv URL
show() { echo "$B"; }; A=1 B=$A$A show; echo "[$A$B]"
### a read-only variable is exported and redeclared
readonly ETCDCTL_API=3; export ETCDCTL_API; readonly ETCDCTL_API; echo $?
printenv ETCDCTL_API
### source searches PATH, also for non-executable files
mkdir lib; echo 'echo from lib' > lib/common.sh; echo 'echo from here' > common.sh
. common.sh; PATH=$PWD/lib:$PATH; . common.sh
### OLDPWD is inherited
mkdir a; cd a; bash -c 'cd - > /dev/null; ls -d a'
### set and declare list maps too
declare -A my_map=([a]="b c"); my_text="d e"
set | grep ^my_; declare | grep ^my_
### tilde expansion in an argument like of=~/a
echo of=~/a.db --of=~/a.db PATH=~/a:~/b "of=~"
### a script through a pipe into bash -
echo 'echo "got $#"' | bash -
echo 'echo "got $1"' > a.sh; bash - a.sh one
bash -uc 'echo "${_:+set}"'
exec -- echo last
### an alias with the same name as its program
shopt -s expand_aliases
alias -- sort='sort -r'
seq 2 | sort
unalias -- sort
seq 2 | sort
### complete records, prints and removes specifications
complete -o default -F __start_kubectl k; complete -W 'a b' x; complete -p k x; complete -r k; complete -p k 2> /dev/null; echo $?; complete
complete -F 2> /dev/null; echo $?; complete -Z x 2> /dev/null; echo $?
