### an unknown command
etcdctll get a
echo "code $?"
### a missing path
./backup.sh; echo "code $?"
/usr/local/sbin/none-such -v; echo "code $?"
### a directory as a command
mkdir d; ./d; echo "code $?"
### spaces around the equals sign
NAME = m1
echo "code $?"
### a dollar sign before the name
$NAME=m1
echo "code $?"
### an unexpected word ends the script
echo one
fi
echo never
### an unexpected parenthesis
echo one
echo (two)
### a missing then
if true
  echo a
fi
### a brace that is not closed
f() {
  echo a
### a missing double semicolon
case a in
  a) echo one
  b) echo two ;;
esac
### an unclosed substitution
echo $(date
echo more
### eval with a syntax error
eval 'if true'; echo "code $?"
eval 'echo )'; echo "code $?"
### a read-only variable cannot change
readonly A=1
A=2
echo "still $A"
### a read-only variable in a function
readonly B=1
f() { local B=2; echo "code $?"; }
f
unset B; echo "code $?"
### cd to a missing directory
cd none && touch wrong
cd none || echo "stays here"
### export with a bad name
export 1a=2; echo "code $?"
export a-b=2; echo "code $?"
### unset and its codes
unset nothing; echo "code $?"
unset 1a; echo "code $?"
### exit with words and large numbers
(exit 256); echo "$?"; (exit 300); echo "$?"; (exit -1); echo "$?"
(exit abc); echo "$?"
### sourcing a missing file
. ./none.sh; echo "code $?"
source none.sh; echo "code $?"
### break outside of a loop
break; echo "code $?"
### local outside of a function
local x=1; echo "code $?"
### a bad array index
a=(1 2)
echo "${a[-5]}"
echo "code $?"
### CRLF line endings
printf 'echo one\r\necho two\r\n' > s.sh
bash s.sh | cat -A
### carriage returns break a condition
printf 'if true; then\r\necho a\r\nfi\r\n' > s.sh
bash s.sh 2>&1 | cat -v
### a byte order mark
printf '\xef\xbb\xbfecho one\necho two\n' > s.sh
bash s.sh 2> /dev/null; echo "code $?"
### smart quotes of a web page
echo “two words”
echo ‘$HOME’ | grep -c HOME
### an en dash from a web page
ls –l
echo "code $?"
### a pasted prompt
$ echo hi
echo "code $?"
### a non-breaking space
printf 'echo\xc2\xa0hi\n' > s.sh; bash s.sh 2> /dev/null; echo "code $?"
### BSD options
date -v-1d 2> /dev/null || date -d '2026-01-02 -1 day' +%F
sed -i '' 's/a/b/' none 2> /dev/null; echo "code $?"
### too few arguments
cp a; mv a; ln; chmod 644; mkdir; echo "code $?"
### testing whether a command exists
command -v bash; command -v none-such; echo "code $?"
for c in cat none-such; do command -v "$c" > /dev/null || echo "$c is missing"; done
### which, type and hash
which cat; which none-such; echo "code $?"
type none-such; echo "code $?"; hash none-such; echo "code $?"
### a custom error function
die() { printf '%s: %s\n' "${0##*/}" "$1" >&2; exit "${2:-1}"; }
[ -f config.yaml ] || die "config.yaml is missing" 78
### numbers that are too large
[ 99999999999999999999 -gt 1 ]; echo "code $?"
### the usage text for an invalid builtin option
cd -z; echo "code $?"
read -z; echo "code $?"
### an unmatched glob as an argument
ls *.db; echo "code $?"
cat *.db 2> /dev/null || echo "no databases"
### command_not_found_handle
command_not_found_handle() { echo "no $1 ($#)"; x=1; return 9; }; frob a b; echo $? "$x"; frob | cat; ./frob; A=1 frob > f; cat f
### non-numeric values for numeric options
read -u x 2> e; echo "code $?"; sed 's/.*read: //' e
mapfile -u x 2> e; echo "code $?"; sed 's/.*mapfile: //' e
mapfile -u 7 2> e; echo "code $?"; sed 's/.*mapfile: //' e
TZ=UTC printf '%(%Y)T\n' x 2> e; echo "code $?"; sed 's/.*printf: //' e
printf '%*s|\n' x a 2> e; echo "code $?"; sed 's/.*printf: //' e
printenv constructor; echo "code $?"
### source rejects a binary file
echo x > f; tar -cf f.tar f; source ./f.tar 2> /dev/null; echo "code $?"
### a script with a stray NUL byte is still sourced
printf 'a=1\n# \0\nb=2\n' > f; source ./f; echo "$? $a $b"
### set -e exits on a failed redirection of a compound command
set -e
trap 'echo "failed with $?"' ERR
{ echo never; } > /no/such/folder/log || echo caught
while read -r member; do echo "$member"; done < members.txt
echo "not here"
### set -e exits on assigning a read-only variable, but not on an arithmetic error
set -e
echo $((1 / 0))
readonly DATA_DIR=/var/lib/etcd
DATA_DIR=/tmp
echo "not here"
### set -e exits on failglob
set -e; shopt -s failglob
for file in *.db; do echo "$file"; done
echo "not here"
### a carriage return in a name is escaped in errors
name=$'snapshot.db\r'
cat "$name"; ls "$name"; head -1 "$name"; cp "$name" b; rm "$name"; sha256sum "$name"; stat "$name"; mv $'a\n\nit\'s\e.' b; wc -l $'\r'
### a checksum file with a space in a name
echo a > 'a b'; sha256sum 'a b' > sums; rm 'a b'; sha256sum -c sums; md5sum ''
### exit codes on write errors
echo a > f; echo b > g
for line in 'grep a f' 'sed p f' 'awk 1 f' 'sort f' 'ls f' 'cat f' 'diff f g' 'cmp f g' 'jq -R . f'; do $line > /dev/full 2> /dev/null; echo "$line: $?"; done
