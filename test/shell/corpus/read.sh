### one line into several variables
read -r a b c <<< "one two three four"
echo "[$a] [$b] [$c]"
### without a name the line is in REPLY
read -r <<< "  kept  spaces  "
echo "[$REPLY]"
### spaces at the ends
read -r x <<< "  trimmed  "; echo "[$x]"
IFS= read -r x <<< "  kept  "; echo "[$x]"
### backslashes with and without -r
printf '%s\n' 'a\tb\\c' > f
read x < f; echo "$x"
read -r x < f; echo "$x"
### another separator
IFS=: read -r user _ uid _ <<< "root:x:0:0:root:/root:/bin/bash"
echo "$user $uid"
### an empty field between separators
IFS=, read -r a b c <<< "1,,3"; echo "[$a][$b][$c]"
IFS=$'\t' read -r a b <<< $'x\t\ty'; echo "[$a][$b]"
### a number of characters
read -r -n 3 x <<< "abcdef"; echo "$x"
read -r -N 4 x <<< $'a\nbcd'; echo "${#x}"
### a custom delimiter
read -r -d ';' x <<< "first;second"; echo "$x"
### a whole file at once
printf 'a\nb\n' > f
IFS= read -r -d '' all < f
echo "code $? [$all]"
### EOF returns 1
read -r x < /dev/null; echo "$? [$x]"
printf 'no newline' | { read -r x; echo "$? [$x]"; }
### to an array
read -r -a words <<< "a b  c"
echo "${#words[@]} ${words[2]}"
### a time limit
read -r -t 0.1 x < <(sleep 0.4; echo late)
echo "$(($? > 128)) [$x]"
### the prompt is not shown without a terminal
read -r -p "name: " n <<< "lab"
echo "$n"
### a prompt with a default answer
read -r -p "continue? [Y/n] " a <<< ""
case ${a:-y} in [Yy]*) echo goes on ;; *) echo stops ;; esac
### key=value lines
cat > conf <<X
# comment
name = m1
port=2379

url = http://a/?x=1
X
while IFS='=' read -r key value; do
  [[ $key =~ ^[[:space:]]*(#|$) ]] && continue
  key=${key// /}; value=${value# }
  echo "<$key> <$value>"
done < conf
### csv with a header
{
  read -r _
  while IFS=, read -r id name size; do printf '%-4s|%6d|%s\n' "$name" "$size" "$id"; done
} <<X
id,name,size
1,m1,2048
2,m2,512
X
### a loop whose command eats the input
printf '1\n2\n3\n' | while read -r n; do echo "n=$n"; cat > /dev/null; done
printf '1\n2\n3\n' | while read -r n; do echo "n=$n"; cat < /dev/null; done
### two files line by line
printf 'a\nb\n' > l; printf '1\n2\n' > r
while read -r x <&3 && read -r y <&4; do echo "$x$y"; done 3< l 4< r
### an invalid variable name
read -r 1x <<< a
echo "code $?"
### from a pipe into a subshell
echo "v1 v2" | (read -r a b; echo "$b $a")
### a line continued by a backslash
printf 'one \\\ntwo\n' > f
read x < f; echo "$x"
### a password is not shown
read -r -s -p "password: " p <<< "secret"
echo "${#p} characters"
### mapfile keeps newlines without -t
mapfile a <<< $'x\ny'
printf '[%s]' "${a[@]}"; echo
mapfile -t a <<< $'x\ny'
printf '[%s]' "${a[@]}"; echo
### mapfile without a name
printf 'a\nb\n' > f
mapfile < f
echo "${#MAPFILE[@]}"
### mapfile starts at an index
a=(0 1 2)
mapfile -t -O 1 a <<< $'x\ny\nz'
echo "${a[@]}"
### a yes from the command yes
yes | { read -r a; read -r b; echo "$a$b"; }
### numbers only
for n in 12 x; do
  if [ "$n" -eq "$n" ] 2> /dev/null; then echo "$n is a number"; else echo "$n is none"; fi
done
### last lines, fields and lists
printf 'a\nb' > f; while IFS= read -r l || [[ -n $l ]]; do echo "<$l>"; done < f; while read -r -u3 l; do cat < /dev/null; echo $l; done 3< f; printf 'k=v=w\n' | { IFS== read -r k v; echo $v; }; IFS=: read a b <<< 'x:y:'; echo "$b"; read -r a b <<< '  x   y  z  '; echo "<$b>"; IFS=$'\n' read -d '' -ra L < f; echo ${#L[@]}; echo "$(<f)"; readarray -td, A < <(printf a,b); echo ${A[1]}
### reading a file never times out, even under load
: > empty; printf 'no end' > open
while :; do :; done & busy=$!
for i in $(seq 10); do read -t 0 < empty; echo $?; read -t 0.001 line < open; echo "$? $line"; done | sort -u
kill $busy
### invalid timeouts and counts, and a very long timeout
for t in abc -1 1e1 1s; do read -t $t x <<< a; echo $?; done; for n in x -1 1.5; do read -n $n x <<< a; echo $?; done
{ sleep 0.1; echo late; } | { read -t 99999999 x; echo "$? $x"; }
{ printf part; until [ -e over ]; do sleep 0.05; done; } | { until read -t 0; do sleep 0.05; done; read -t 1 x; echo "$? $x"; touch over; }
timeout 0.2 sleep infinity; echo $?; timeout 0.2 sleep 30d; echo $?
### -t 0 tests for input without consuming it
echo x > f; { line=old; read -t 0 line; echo "$? $line"; read line; echo $line; read -t 0; echo $?; } < f
mkdir d; { until [ -e d/asked ]; do sleep 0.05; done; echo late; } | { read -t 0; echo $?; touch d/asked; until read -t 0; do sleep 0.05; done; cat; }
