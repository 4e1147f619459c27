### single quotes keep everything as it is
x=5
echo '$x `date` \n "in" $(echo no) !'
### double quotes expand variables and keep spaces
name='a   b'
echo "<$name>" "cost: \$5" "a\\b" "back\`tick"
### without quotes spaces are folded
name='a   b'
echo $name "$name"
### quotes join to one word
dir=/var/lib
echo "$dir"/etcd'/member'/snap"/db"
### a single quote inside single quotes
echo 'it'\''s up'
echo 'it'"'"'s up'
echo "it's up"
### $'...' interprets escapes
printf '%s\n' $'tab\there' $'two\nlines' $'quote\'s' $'\x41\102\u00e9' $'bell\\a'
### an empty word counts when it is quoted
count() { echo "$#"; }
empty=
count $empty
count "$empty"
count '' "" a
### arguments with spaces reach a function whole
show() { for a in "$@"; do echo "[$a]"; done; }
show "one two" three 'four  five'
### all arguments as one word
show() { echo "[$*]"; IFS=,; echo "[$*]"; }
show a 'b c' d
### a command in a variable is split into words
cmd="echo -n a b"
$cmd
echo
"$cmd"
echo "code $?"
### a backslash at the end continues a line
echo one \
  two \
  three
echo "four\
five"
echo 'six\
seven'
### a name=value word after a variable that holds a command
E=echo
$E a=1 b
$(echo echo) c=2 d
### json in single quotes with a variable in the middle
key=/config/db
echo '{"key":"'"$key"'","value":"x y"}'
### json in double quotes with escaped quotes
key=/config/db
port=5432
echo "{\"key\":\"$key\",\"port\":$port}"
### a substitution inside double quotes has its own quotes
f="my file"
echo data > "$f"
echo "size: $(wc -c < "$f") name: $(basename "$(pwd)/$f")"
### eval reads its text once more
a=b
b=deep
eval "echo \$$a"
eval 'x="1 2"'; echo "$x"
### a glob character in quotes stays
touch a.txt b.txt
echo "*.txt" '*.txt' \*.txt
echo *.txt
p='*.txt'
echo "$p"
echo $p
### a hash begins a comment only at the start of a word
echo a#b # c
echo a #b
echo "#c"
### an exclamation mark is literal in a script
echo "done!" 'wow!!' hey!
### backslashes and echo
echo 'a\tb'
echo -e 'a\tb'
echo -ne 'x\n'
echo "a\\nb"
printf 'a\tb\n'
### quotes inside an expansion with a default
unset who
echo "${who:-"no one"}" "${who:-'quoted'}" ${who:-'bare'}
### an unclosed quote is a syntax error
echo before
echo "never closed
echo after
### percent signs and printf
printf '100%%\n'
printf '%s\n' '50%'
### literal curly braces
echo {} {a} {a b} "{a,b}" a{ }b
### tilde only without quotes
[ ~ = "$HOME" ] && echo home
echo "~" '~' a~
x=~/sub
[ "$x" = "$HOME/sub" ] && echo assigned
### words that look like options
echo -- -n
echo -x
printf -- '-%s\n' dash
### nested quotes for another shell
bash -c 'echo "inner $1" '"'"'single'"'"'' name arg
sh -c "echo \"from sh: \$0\"" zero
### unicode text passes through
s='größer → 日本'
echo "$s"
echo "${#s}"
printf '%s' "$s" | wc -c
