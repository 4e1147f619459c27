### defaults for unset and for empty variables
unset a
b=
echo "${a:-one} ${a-two} ${b:-three} [${b-four}]"
### a default that is assigned
unset PORT
: "${PORT:=2379}"
echo "$PORT"
### an alternative value when a variable is set
TLS=1
echo "etcdctl ${TLS:+--cacert ca.crt} get ${NONE:+--never}a"
### a required variable stops the script
echo start
: "${BACKUP_DIR:?is not set}"
echo never
### a required variable without a message
x=$(echo "${NOT_THERE:?}") 
echo "code $?"
### the length of a string
s=snapshot
echo "${#s}"
### substrings
s=snapshot-2026.db
echo "${s:0:8} ${s:9:4} ${s: -2} ${s:(-7):4} ${s:9:-3}"
### prefix and suffix removal
f=/backup/etcd/snap.2026.tar.gz
echo "${f##*/} ${f%/*} ${f%%.*} ${f%.gz} ${f#/backup/}"
### removing a file extension
for f in a.db b.tar.gz noending; do echo "${f%.*} ${f##*.}"; done
### replaced text
v=1.2.3
echo "${v/./_} ${v//./_} ${v//.} ${v/#1/one} ${v/%3/three}"
### replaced by a pattern
s="a1b22c333"
echo "${s//[0-9]/#} ${s//[0-9]} ${s/[a-z]*/all}"
### slashes to dashes in a path
p=/var/lib/etcd
echo "${p//\//-}" "${p//'/'/:}"
### upper and lower case
s=Hello
echo "${s^^} ${s,,} ${s^} ${s,} ${s~~}"
t=world
echo "${t^} ${t^^[o-r]}"
### indirect expansion
m1_url=http://10.0.0.1:2379
name=m1_url
echo "${!name}"
for n in 1; do v="m${n}_url"; echo "${!v}"; done
### variable names by prefix
ETCD_A=1 ETCD_B=2
echo ${!ETCD_*}
for v in "${!ETCD_@}"; do echo "$v=${!v}"; done
### the @Q transformation
s="it's a \$5 test"
echo "${s@Q}"
eval "copy=${s@Q}"
[ "$copy" = "$s" ] && echo same
### other transformations
s='a\tb'
echo "${s@E}"
t=word
echo "${t@U} ${t@u} ${t@L}"
declare -r fixed=1
echo "${fixed@a}" "${fixed@A}"
### brace lists
echo {a,b,c} m{1,2,3}.local {1..5} {5..1} {a..e} {01..03} {0..10..5}
### braces nest and multiply
echo {a,b}{1,2} x{a,{b,c}}y
mkdir -p etcd/{m1,m2}/{data,wal}
find etcd | sort
### a backup copy by braces
echo v1 > conf.yaml
cp conf.yaml{,.bak}
ls
### braces do not expand variables
n=3
echo {1..$n}
eval "echo {1..$n}"
### command substitution drops the last newlines
x=$(printf 'a\n\nb\n\n\n')
echo "[$x]"
### a substitution without quotes becomes words
set -- $(printf 'a b\nc\n')
echo "$# $3"
### backticks nest with backslashes
echo `echo a \`echo b\``
### a file read without cat
echo content > f
x=$(< f)
echo "$x"
### arithmetic inside text
n=5
echo "next: $((n + 1)), half: $((n / 2)), hex: $((0x1f))"
### field splitting with another IFS
line=a:b::c
IFS=:
set -- $line
echo "$#" "[$3]" "$4"
### IFS with spaces and commas
list="a, b ,c"
IFS=', '
for i in $list; do echo "<$i>"; done
### globs of files
touch a1 a2 b1 .hidden
echo a? [ab]1 [!a]* * .h*
### an unmatched glob stays literal
echo *.none
for f in *.none; do [ -e "$f" ] || echo "no file: $f"; done
### nullglob removes an unmatched glob
shopt -s nullglob
echo before *.none after
files=(*.none)
echo "${#files[@]}"
### failglob rejects an unmatched glob
shopt -s failglob
echo *.none
echo "code $?"
### extended globs
shopt -s extglob
touch snap-1.db snap-22.db snap-x.db notes.txt
echo snap-+([0-9]).db
echo !(*.db|script.sh)
v=000123; echo "${v##+(0)}"
### globstar matches recursively
shopt -s globstar
mkdir -p a/b/c; touch a/1.db a/b/2.db a/b/c/3.db
echo **/*.db
### dotglob matches hidden files
shopt -s dotglob
touch .a b
echo *
### the special parameters
set -- x y z
echo "$# $1 ${3} ${@:2} ${@: -1} ${*:1:2}"
echo "$0"
### more than nine arguments
set -- a b c d e f g h i j k
echo "$10 ${10} ${11}"
shift 9
echo "$1 $#"
### a bad substitution
echo "${a.b}"
echo "code $?"
### nullglob keeps an unclosed bracket
shopt -s nullglob; check='[ -d . ]'
$check && echo yes; text='a[b'; echo $text none[ab]
