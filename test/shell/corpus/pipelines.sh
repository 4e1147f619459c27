### a pipeline's exit code is that of its last command
false | true; echo $?
true | false; echo $?
### pipefail
set -o pipefail
false | true; echo $?
(exit 3) | (exit 4) | true; echo $?
### the codes of all commands
false | (exit 7) | true
echo "${PIPESTATUS[0]} ${PIPESTATUS[1]} ${PIPESTATUS[2]}"
### negation
! false; echo $?
! true | false; echo $?
### the most frequent words
printf 'b a\nc a\nb a\n' | tr ' ' '\n' | sort | uniq -c | sort -rn | head -n 2
### a pipe over several lines
printf '3\n1\n2\n' |
  sort -n |
  tail -n 1
### head stops an infinite writer
yes | head -n 3
seq 1 100000 | head -n 1
### a writer killed by SIGPIPE
set -o pipefail
seq 1 100000 | head -n 1
echo "code $?"
### a group in a pipe
{ echo head; printf 'b\na\n' | sort; } | cat -n
### a pipeline stage's variables stay in its subshell
echo a | { read -r x; echo "in: $x"; }
echo "out: [$x]"
### lastpipe runs the last stage in the current shell
shopt -s lastpipe
echo a | read -r x
echo "[$x]"
### arguments from input
printf 'a b\nc\n' | xargs echo got
printf 'a b\nc\n' | xargs -n 1 echo one
### one command for each line
printf 'm1\nm2\n' | xargs -I{} echo "http://{}:2379"
### xargs with names from find
touch "a b" c
find . -type f -name '[ac]*' -print0 | sort -z | xargs -0 ls -1
### xargs without input
printf '' | xargs echo empty
printf '' | xargs -r echo never
### xargs reports a failed command
echo a | xargs false
echo "code $?"
echo a | xargs none-such
echo "code $?"
### xargs with two at a time in a shell
printf '1 2 3 4' | xargs -n 2 sh -c 'echo "$0-$1"'
### and after or
false || echo a && echo b
true || echo c && echo d
false && echo e; echo f
### a brace group in an or-list
[ -f none ] || { echo "missing"; false; } || echo "so what"
### a semicolon in front of a pipe
; | cat
### two pipes without a command
echo a | | cat
### an unknown command in a pipeline
none-such | cat
echo "${PIPESTATUS[*]}"
### tee in the middle
seq 3 | tee all | tail -n 1; wc -l < all
### counted lines without a name
printf 'a\nb\n' > f
echo "$(wc -l < f) lines"
wc -l f | awk '{print $1}'
### endpoints from a member list
cat <<X | cut -d, -f5 | tr -d ' ' | paste -sd, -
8e9e05c52164694d, started, m1, http://m1:2380, http://m1:2379, false
91bc3c398fb3c146, started, m2, http://m2:2380, http://m2:2379, false
X
### a loop reads while another command writes
seq 3 | while read -r n; do echo "$((n * n))"; done | paste -sd+ | bc
### a long chain in one substitution
ver=$(echo 'etcd Version: 3.5.12' | grep -o '[0-9.]*$' | cut -d. -f1-2)
echo "$ver"
### time reports on stderr
{ time true; } 2>&1 | grep -c real
### named pipes
mkfifo p
echo through > p &
cat p
wait
rm p
### xargs -a reads a file
echo a b | xargs -a /dev/stdin echo; echo c > l; xargs -a l echo; xargs -a none echo; echo $?
