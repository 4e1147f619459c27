### a loop over words
for m in m1 m2 m3; do echo "http://$m:2379"; done
### a loop that counts
for ((i = 1; i <= 3; i++)); do echo "try $i"; done
### a loop over the arguments
set -- a "b c"
for x; do echo "[$x]"; done
### seq and a width
for i in $(seq -w 8 11); do echo "node-$i"; done
### while with a counter
n=3
while [ "$n" -gt 0 ]; do echo "$n"; n=$((n - 1)); done
echo lift-off
### until
n=0
until [ -e ready ]; do ((++n == 3)) && touch ready; done
echo "after $n"
### lines of a file with fields
cat > members <<X
m1 10.0.0.1 leader
m2 10.0.0.2 follower  spare
X
while read -r name ip role; do echo "$name/$ip/$role"; done < members
### a loop in a pipeline loses its variables
count=0
printf 'a\nb\n' | while read -r _; do ((count++)); done
echo "$count"
while read -r _; do ((count++)); done < <(printf 'a\nb\n')
echo "$count"
### the last line without a newline
printf 'a\nb' | while read -r l || [ -n "$l" ]; do echo "[$l]"; done
### break and continue
for i in 1 2 3 4 5; do
  [ "$i" = 2 ] && continue
  [ "$i" = 4 ] && break
  echo "$i"
done
### break out of two loops
for a in 1 2; do for b in x y; do [ "$a$b" = 1y ] && break 2; echo "$a$b"; done; done
echo end
### continue the outer loop
for a in 1 2; do for b in x y; do [ "$b" = y ] && continue 2; echo "$a$b"; done; done
### retries with a limit
try=0
check() { [ "$try" -ge 3 ]; }
while ! check; do
  try=$((try + 1))
  if [ "$try" -gt 5 ]; then echo "gave up"; exit 1; fi
  echo "attempt $try"
done
echo healthy
### output of a whole loop goes to a file
for i in 1 2 3; do echo "line $i"; done > out.txt
wc -l < out.txt
### a loop feeds a pipe
for i in b c a; do echo "$i"; done | sort | head -n 1
### select takes its answer from input
PS3='which? '
select m in m1 m2 quit; do
  case $m in quit) break ;; '') echo "no such answer: $REPLY" ;; *) echo "$m chosen" ;; esac
done <<< $'1\n7\n3'
### a loop over an empty list
for x in; do echo never; done
for x in $none; do echo never; done
echo "code $?"
### an infinite loop with break
i=0
while :; do ((++i > 4)) && break; done; echo "$i"
### two lists side by side
names=(m1 m2) ips=(10.0.0.1 10.0.0.2)
for i in 0 1; do echo "${names[i]}=http://${ips[i]}:2380"; done | paste -sd ,
### files with spaces in their names
touch "a b.db" c.db
for f in *.db; do echo "<$f>"; done
find . -name '*.db' -print0 | sort -z | while IFS= read -r -d '' f; do echo "$f"; done
### done without do
for i in 1 2; done
echo never
