### writing and appending to a file
echo one > f
echo two >> f
cat f
### errors to a file
ls none 2> errors
cat errors
### both to one file
{ echo out; echo err >&2; } > all 2>&1
cat all
{ echo out; echo err >&2; } &> all2
cat all2
echo more &>> all2; wc -l < all2
### the order of redirections matters
{ echo out; echo err >&2; } 2>&1 > file | sed 's/^/pipe: /'
cat file
### errors into a pipe
{ echo out; echo err >&2; } |& sort
### stderr is discarded
ls none 2> /dev/null || echo "not there"
### stdout is discarded
echo a > /dev/null 2>&1; echo "code $?"
### a file emptied
echo text > f
: > f
[ -s f ] || echo empty
> g; ls g
### descriptors opened and closed
exec 3> out
echo three >&3
exec 3>&-
cat out
### a closed descriptor
echo x >&7
echo "code $?"
### a file read by a descriptor
printf '1\n2\n3\n' > f
exec 4< f
read -r a <&4; read -r b <&4
exec 4<&-
echo "$a $b"
### a free descriptor is chosen
exec {fd}> log
echo line >&"$fd"
exec {fd}>&-
cat log; [ "$fd" -ge 10 ] && echo "a high one"
### output and errors swapped
swap() { echo out; echo err >&2; }
swap 3>&1 1>&2 2>&3 3>&- | sed 's/^/pipe: /'
### exec redirects all further output
exec 5>&1 > log
echo hidden
exec >&5
echo shown
cat log
### all output to the log and the screen
exec > >(tee run.log)
echo "backup begins"
echo "backup ends"
### all output gets a prefix
exec > >(sed 's/^/log: /') 2>&1
echo out
ls none
### tee writes two files
echo data | tee a b > /dev/null
echo more | tee -a a
cat a b
### a missing directory
echo x > none/f
echo "code $?"
### a missing input file
cat < none
echo "code $?"
### noclobber keeps files
set -o noclobber
echo 1 > f
echo 2 > f
echo "code $?"
echo 3 >| f; cat f
### process substitution compares two commands
diff <(printf 'a\nb\n') <(printf 'a\nc\n')
echo "code $?"
### process substitution as an argument
cat <(echo one) <(echo two)
paste <(seq 3) <(printf 'a\nb\nc\n')
### output to a process
seq 5 | tee >(wc -l > lines) > /dev/null
until [ -s lines ]; do sleep 0.02; done; cat lines
### a redirection before the command
> out echo early
< out cat
2>&1 ls none
### read and written by one descriptor
echo hello > f
exec 3<> f
read -r line <&3; echo "$line"
echo again >&3
exec 3>&-
cat f
### input of a whole block
printf 'head\na\nb\n' > f
{ read -r first; rest=$(cat); } < f
echo "$first / $rest" | tr '\n' ' '; echo
### errors of the whole script to a file
exec 2> errors
ls none
none-such
wc -l < errors
### /dev/stdin and /dev/stderr
echo text | cat /dev/stdin
echo oops > /dev/stderr
### a number next to the operator is a descriptor
echo 2> f
echo 2 > g
cat g
### sudo does not help a redirection, tee does
echo "127.0.0.1 m1" | tee -a hosts > /dev/null
cat hosts
### a file read while it is written is empty
echo text > f
cat f > f 2> /dev/null
wc -c < f
### sponge by a temporary file
printf 'b\na\n' > f
sort f > f.tmp && mv f.tmp f
cat f
### a redirection to an empty name
f=
echo x > $f
echo "code $?"
### a directory as output
mkdir d
echo x > d
echo "code $?"
### swapped, closed and waited for
{ echo o; echo e >&2; } 2>&1 >/dev/null | tr a-z A-Z; x=$({ echo o; echo e >&2; } 3>&1 1>&2 2>&3); echo $x; echo a &>> f; exec 3<> f; read -u3 l; echo $l; exec 3>&-; echo z >&3; echo $?; : > f; echo t > >(cat >> f); wait $!; cat f; echo x >/dev/stderr; echo y > /dev/fd/1; echo w > /proc/self/fd/1
### 1>&file redirects both outputs
ls missing 1>&log; cat log
### an assignment comes before its redirections
x=$(echo said >&2) 2> log; wc -c < log
### a permissive umask applies only to new files
echo > old; chmod 644 old; umask 002; echo > a; echo >> b; echo > old; umask 0; echo > c; stat -c '%n %a' a b c old
