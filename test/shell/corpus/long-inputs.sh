### head and tail across chunk boundaries
seq 60000 > f
tail -n 30000 f | sed -n '1p;$p'; tail -n +59999 f; head -n -59998 f; head -n 40000 f | tail -1
tail -c 200000 f | cksum; tail -c +200000 f | cksum; head -c -200000 f | cksum; tail -c 999999 f | cksum
cat f | tail -n 25000 | cksum; cat f | head -n -25000 | cksum; cat f | tail -c 100001 | cksum; tail -n 0 f; head -n 0 f; head -n -0 f | cksum
printf 'no end' >> f; tail -n 2 f; echo; head -n -1 f | tail -1; rm f
### wc with words and characters across chunk boundaries
yes 'äöü 日本語	word' | head -n 30000 > f
wc f; wc -m f; wc -L f; cat f | wc -lwmc; rm f
### cmp of long files
seq 60000 > a; sed 's/^50000$/50001/' a > b; head -c 200000 a > c
cmp a b; cmp -l a b; cmp -b a b; cmp a c; cmp -n 200000 a c; echo $?; cat a | cmp - b; cmp -i 290000 a b; echo $?; cmp -i 2:0 a <(tail -c +3 a); echo $?
cmp -l c b; cmp -s a c; echo $?; rm a b c
### dumps of a long file
seq 40000 > f
od -A d -t x1z -w24 f | cksum; od -c -j 98000 -N 700 f | cksum; xxd f | cksum; xxd -p -s 100000 f | cksum; xxd -i f | cksum; xxd -c 7 -s 98300 -l 20 f
hexdump -C f | cksum; hexdump -C -s 98296 -n 24 f; hexdump -ve '3/1 "%02x" "\n"' -n 99999 f | cksum; xxd f | xxd -r | cmp - f; rm f
### repeated zero rows collapse to an asterisk
{ echo start; head -c 300000 /dev/zero; echo end; } > wal
hexdump -C wal; od wal; rm wal
### a dump stops when its reader exits
truncate -s 4G db
xxd db | head -2; od -v db | head -2; hexdump -Cv db | head -2; tail -c 3 db | od; file -b db; rm db
xxd < /dev/zero | head -1; cat /dev/urandom | strings -n 3 | head -2 | wc -l
### strings across chunk boundaries
{ head -c 98300 /dev/zero; printf '/registry/pods/default/web'; head -c 98290 /dev/zero; printf 'abc'; } > db
strings -t d db; cat db | strings -n 3; rm db
### dd reads only the requested amount, and reports sizes in two units
seq 30000 > f
{ dd bs=4 count=1 status=none; echo; head -1; } < f; dd if=f bs=1000 skip=98 count=1 status=none | cksum; cat f | dd bs=1 skip=7 count=4 status=none
for n in 1 999 1000 1024 20000 1048576; do dd if=/dev/zero of=/dev/null bs=$n count=1 2>&1 | sed 's/copied.*//'; done; rm f
### tar to /dev/null checks that all files are readable
mkdir d; echo a > d/a; tar cvf /dev/null d; echo $?
### xargs -l
printf 'a b\nc d\ne\n' | xargs -l echo; printf 'a b\nc d\ne\n' | xargs -l2 echo
### invalid counts are rejected, and huge ones are cheap
echo a | xargs -L 0 echo; echo $?; echo a | xargs -n x echo; echo $?; printf 'a b\nc d\n' | uniq -f 99999999999; echo a | du -B 0; echo $?
### loops over long lists, maps and texts
a=($(seq 30000)); n=0; for ((i = 0; i < ${#a[@]}; i++)); do ((n += a[i])); done; echo $n "${a[@]:29998:5}"
s=$(printf '%5000s' 'é😀x'); echo ${#s} ${s: -3:2} ${s:${#s}-1}
### sparse arrays are counted without holes, and subshell changes stay local
a=(a b c); a[7]=h; echo ${#a[@]} "${a[@]:3:1}"; unset 'a[1]'; echo ${#a[@]}; a=([2]=x y); echo ${#a[@]}; a=(1 2); a+=([5]=z); echo ${#a[@]}; x=1; echo ${#x[@]} ${#none[@]}
declare -A m=([k]=1); a=(1); for i in 2 3; do m[$i]=$(m[k]=9; a+=(9); echo ${#m[@]}); a+=("$(echo $i)"); done; echo ${m[k]} ${m[2]} ${m[3]} "${a[@]}"
( { until [ -e go ]; do sleep 0.05; done; echo "${a[@]}" ${m[k]}; a[0]=late; } > out.tmp && mv out.tmp out & ); a[1]=new; m[k]=new; touch go; until [ -e out ]; do sleep 0.05; done; cat out; echo "${a[@]}"
### the difference of two long key lists
seq 20000 | sed 's|^|/k/é.|' > a; sed '7d; 19999s/$/x/' a > b; echo >> b; grep -vFxf b a; grep -noFxf b a | tail -2; grep -cFxf b a; printf 'x\n\n/k/éx1\n' | grep -nFxf b
### more arguments than a JavaScript call accepts
seq 130000 > n; set -- $(cat n); echo $# ${130000}; grep -cFxf n n
### a sum of many numbers
seq 20000 | paste -sd+ | bc; seq 9000 | paste -sd- | bc
### splitting one long line of JSON
seq 6000 | sed 's/.*/{"key":"k&","value":"v&"}/' | paste -sd, | sed 's/^/é/' > j
grep -oE '"(key|value)":"[^"]*"' j | tail -2; grep -ob '"k600."' j; sed -E 's/"(key|keys|value)":"(.)/\2/g' j | md5sum
awk '{ s = $0; while (match(s, /"key":"[^"]*"/)) { last = substr(s, RSTART, RLENGTH); s = substr(s, RSTART + RLENGTH) } print last }' j
### the longest match at any position in a line
for line in 'ab abc' 'x😀abc abc and much more behind it' 'xabc ab abcd 😀😀 abc and much more behind it'; do
  echo "$line" | grep -oE '\<(a|ab|abc)'; echo "$line" | grep -owE 'a|ab|abc'; echo "$line" | sed -E 's/^(a|ab)|😀(a|ab|abc)|(😀|😀😀)/[&]/g'
done
### diff distinguishes invalid UTF-8 bytes
printf '\0\200' > a; printf '\0\201' > b; diff a b; echo $?; diff -q a b; diff -s a a; diff a - < b; diff -y a b; echo $?
printf 'caf\351\n' > a; printf 'caf\350\n' > b; diff a b | od -c; diff -q a b; printf '\0' > c; head -c 200000 /dev/zero > d; cp d e; diff -s d e; echo >> e; diff d e; diff c a
### diff of long lists with thousands of deleted lines
seq 20000 > a; awk 'NR % 3 != 0 { print } NR % 5000 == 0 { print "new" NR }' a > b; diff a b | cksum; diff a b | grep -c '^<'; diff -u -L a -L b b a | cksum
seq 30001 40000 > c; diff a c | sed -n '1p;$p'
### an empty match before a surrogate pair
echo 'a😀b😀' | grep -ob 'b*.\?z*b*' | tail -2; echo 'a😀b😀' | grep -obE '[ab]?'; echo '😀b' | grep --color=always -E '[ab]*' | od -c
