### cut by fields and characters
echo 'a,b,c,d' | cut -d, -f2
echo 'a,b,c,d' | cut -d, -f1,3-
echo 'abcdef' | cut -c2-4
echo 'no separator' | cut -d, -f2
echo 'no separator' | cut -s -d, -f2
echo 'a:b:c' | cut -d: -f1,3 --output-delimiter=/
### cut by bytes and the complement
echo abcdef | cut -b1,6
echo 'a b c' | cut -d' ' --complement -f2
### tr translates, deletes and squeezes
echo 'Hello World' | tr '[:upper:]' '[:lower:]'
echo 'a1b2' | tr -d '0-9'
echo 'a   b    c' | tr -s ' '
echo 'a,b;c' | tr ',;' '\n'
echo 'abc 12' | tr -cd '[:digit:]\n'
### tr with ranges that are too short
echo 'abcd' | tr a-d xy
echo 'one two' | tr ' ' '\t'
### sort as text, numbers and backwards
printf '10\n9\n2\n' > f
sort f; sort -n f; sort -nr f
### sort by a field
printf 'b 2\na 10\nc 1\n' | sort -k2 -n
printf 'b:2\na:10\nc:1\n' | sort -t: -k2,2nr
### sort by two keys
printf 'x 2\ny 1\nx 1\n' | sort -k1,1 -k2,2nr
### sort sizes, versions and months
printf '2G\n10K\n5M\n' | sort -h
printf 'v1.10\nv1.9\nv1.2\n' | sort -V
printf 'Mar\nJan\nFeb\n' | sort -M
### sort -u and -c
printf 'b\na\nb\n' | sort -u
printf 'b\na\n' | sort -c; echo "code $?"
printf 'B\na\nC\n' | sort -f
### sort writes to its own file
printf 'b\na\n' > f; sort -o f f; cat f
### uniq
printf 'a\na\nb\na\n' > f
uniq f; uniq -c f; uniq -d f; uniq -u f
### head and tail
seq 10 > n
head -n 2 n; tail -n 2 n; head -n -8 n; tail -n +9 n; head -c 4 n
### head and tail of several files
echo 1 > a; echo 2 > b
head a b
tail -n 1 -q a b
### obsolete count options of head and tail
seq 10 | head -3; seq 10 | tail -1; seq 10 | tail -n+10
### wc
printf 'one two\nthree\n' > f
wc f; wc -l f; wc -w < f; wc -c < f; wc -L < f
echo a > g; wc -l f g
### paste
printf 'a\nb\n' > l; printf '1\n2\n3\n' > r
paste l r; paste -d, l r; paste -sd+ r; seq 4 | paste - -
### join
printf 'm1 a\nm2 b\n' > l; printf 'm1 1\nm3 3\n' > r
join l r; join -a1 l r; join -v2 l r
### comm
printf 'a\nb\nc\n' > l; printf 'b\nc\nd\n' > r
comm l r; comm -12 l r; comm -23 l r
### column makes a table
printf 'NAME SIZE\nm1 2048\nmember22 5\n' | column -t
printf 'a,b\nlong,c\n' | column -t -s,
### nl, tac and rev
printf 'a\n\nb\n' > f
nl f; nl -ba f; tac f; rev <<< abc
### fold and fmt
echo 'abcdefghij' | fold -w 4
echo 'one two three four' | fold -s -w 10
### cat and its options
printf 'a\tb\n\n\nc\n' > f
cat -n f; cat -A f; cat -s f; cat -b f
### seq
seq 3; seq 2 4; seq 0 5 10; seq -s, 3; seq -w 9 10; seq -f 'm%g' 2; seq 3 -1 1; seq 1 0.5 2
### empty input
printf '' | tac; printf '' | sort; printf '' | wc -l; printf '' | head
### od and xxd
printf 'etcd\n' | od -An -tx1
printf 'etcd\n' | od -c
printf 'etcd\n' | xxd
printf 'etcd' | xxd -p
echo 65746364 | xxd -r -p; echo
### hexdump of a key
printf '/a' | od -An -v -tx1 | tr -d ' \n'; echo
### base64
echo -n 'key1' | base64
echo a2V5MQ== | base64 -d; echo
head -c 60 /dev/zero | base64
head -c 60 /dev/zero | base64 -w 0; echo
echo '!!' | base64 -d; echo "code $?"
### the range end of a key prefix
echo -n '/registry/pods/' | sed 's/.$/0/' | base64
### diff
printf 'a\nb\nc\n' > l; printf 'a\nx\nc\nd\n' > r
diff l r; echo "code $?"
diff -q l r; diff l l && echo same
### a unified diff
printf 'a\nb\nc\n' > l; printf 'a\nx\nc\n' > r
diff -u --label old --label new l r
### a context diff
seq 20 > l; sed '1d; s/^6$/six/; 12a new' l > r; printf 'end' >> r; : > none
for n in -c '-C 1' -C0; do diff $n --label old --label new l r; done; diff -c -L a -L b none r; diff -c -L a -L b l none; diff -c l l; echo "code $?"
### diff of directories
mkdir a b; echo 1 > a/x; echo 2 > b/x; echo 3 > a/y
diff -r a b; diff -rq a b
### cmp
printf 'abc' > l; printf 'abd' > r
cmp l r; echo "code $?"; cmp -s l l && echo same
### patch
printf 'a\nb\n' > f; printf 'a\nc\n' > g
diff -u --label f --label g f g > p
patch f < p; cat f; rm p
### split
seq 10 > n
split -l 4 n part.; ls part.*; wc -l < part.ac
cat part.* | cmp - n && echo whole
split -b 10 -d n x; ls x*
### expand and unexpand
printf 'a\tb\n' | expand -t 4; printf '        a\n' | unexpand | cat -A
### shuf keeps all lines
seq 5 | shuf | sort -n | paste -sd' '
shuf -n 0 -e a b
### basename and dirname
basename /var/lib/etcd; basename snap.db .db; basename -s .db a.db b.db
dirname /var/lib/etcd a /
### realpath and readlink
mkdir -p a/b; touch a/b/f; ln -s a/b/f l
readlink l; realpath --relative-to=. a/../l; basename "$(readlink -f l)"
realpath none/x; echo "code $?"
### numfmt
numfmt --to=iec 2147483648; numfmt --from=iec 8G; numfmt --to=si 1500000
echo '1024 a' | numfmt --to=iec
### tee to /dev/null
echo a | tee /dev/null
### yes and no
yes no | head -n 2
### a template filled with sed
printf 'name: {{NAME}}\n' > t
NAME=m1; sed "s/{{NAME}}/$NAME/" t
### factor and other rare ones
factor 12; nproc > /dev/null && echo ok; true --help > /dev/null; echo "$?"
### strings of a binary file
printf '\001\002member1\000ab\003/registry/pods\n' > b
strings b
### csplit
printf 'a\n---\nb\n' > f
csplit -s f '/^---/'; ls xx*; cat xx00
### invalid options are reported
cut f; echo "code $?"
sort --nosuch; echo "code $?"
head -n x f; echo "code $?"
### files that are missing are reported
cat none; sort none; wc -l none; head none; cut -c1 none; tail none
echo "code $?"
### sort and its keys
printf 'b 10 x\na 9 y\nc 9 x\na 10 z\n' > f
sort -k2n f; sort -k2,2n -k1,1r f; sort -k 3 -s f; sort -t' ' -k2.2,2.2 f; sort -k1,1 -u f; sort -rk1,1 f
printf ' b\na\n  c\n' | sort -b; printf ' b\na\n  c\n' | sort
printf '10\n-5\n3.5\n3.25\n\nx\n' | sort -n; printf '1e3\n20\n-inf\n' | sort -g
### sort errors
sort -k0 f; echo "code $?"; sort -t ab f; echo "code $?"; sort -k f; echo "code $?"; sort none; echo "code $?"
sort -x; echo "code $?"; mkdir d; sort d; echo "code $?"; sort -nM /dev/null; echo "code $?"
### sort checks order silently
printf 'a\nb\n' > f; sort -c f; echo "code $?"; printf 'a\na\n' | sort -cu; echo "code $?"; printf 'b\na\n' | sort -C; echo "code $?"
### sort mixed versions and sizes
printf 'etcd-v3.5.9-linux.tar.gz\netcd-v3.5.12-linux.tar.gz\netcd-v3.4.30.tar.gz\n3.6.0\n3.6.0-rc.1\n3.6.0~rc1\nv3.10\n' | sort -V
printf '1.5G\n900M\n12K\n512\n0\n2T\n' | sort -rh
printf 'a b\0c\nd\0' | sort -z | tr '\0' '|'; echo
sort -m <(printf 'a\nc\n') <(printf 'b\nd\n')
sort --key=2 --field-separator=: --numeric-sort --reverse <<< $'a:1\nb:3\nc:2'
### uniq with fields, widths and cases
printf 'a x\nb x\nB x\nb y\n' > f
uniq -f1 f; uniq -i f; uniq -w1 f; uniq -s2 f; uniq -D -f1 f; uniq -ci f; uniq -d -f 1 f
uniq f g; cat g; uniq none; echo "code $?"; uniq -x; echo "code $?"; uniq a b c; echo "code $?"
### wc and its widths
printf 'one two\nthree\n' > f; seq 1000 > n
wc f n; wc -l -c f n; wc -m f; wc -w < f; cat f | wc; cat f | wc -l f -; wc none f; echo "code $?"; printf 'ä\t1\n' | wc -mLc
mkdir d; wc d; wc -l ''; echo "code $?"; printf 'f\0n\0' | wc -l --files0-from=-
### nl and its options
printf 'a\n\nb\n' > f
nl -w2 -s': ' f; nl -nrz -w3 f; nl -nln f; nl -v10 -i5 f; nl -b p^a f; cat f | nl -ba -; nl -bx f; echo "code $?"; nl none; echo "code $?"
### tac and rev with unusual terminators
printf 'a\nb' | tac; echo; printf 'a,b,c' | tac -s,; echo; printf 'äb\nc' | rev; echo; tac none; echo "code $?"
### paste in columns
printf 'a\nb\nc\n' > l; printf '1\n2\n' > r
paste l r; paste -d '|-' l r l; paste -s l r; paste -s -d '\n,' l; seq 6 | paste -d' ' - - -; seq 3 | paste l -; paste -sd '' l; paste none; echo "code $?"
### fold at blanks and bytes
echo 'the quick brown fox jumps' | fold -sw 12; echo abcdef | fold -b -w2; fold -w x; echo "code $?"; echo abcdefgh | fold -4
### comm and its columns
printf 'a\nb\n' > l; printf 'b\nc\n' > r
comm l r; comm -3 l r; comm -12 l r; comm --total l r; comm --output-delimiter=, l r; comm l; echo "code $?"; comm l none; echo "code $?"
printf 'b\na\n' > u; comm u r; echo "code $?"
### join and its fields
printf '1 a x\n2 b y\n' > l; printf 'a 10\nb 20\nc 30\n' > r
join -1 2 -2 1 l r; join -1 2 -a2 -e- -o 0,1.1,2.2 l r; join -t: <(echo a:1) <(echo a:2); join -v1 -1 2 l r; join l; echo "code $?"
printf 'k 1\nk 2\n' > a; printf 'k 3\nk 4\n' > b; join a b; join b none; echo "code $?"
### shuf of ranges and words
shuf -i 1-5 | sort; shuf -e x y z | sort | paste -sd,; shuf -n1 -i 7-7; seq 10 | shuf -n 3 | wc -l; shuf -i 5; echo "code $?"
### seq in all directions
seq 5 1; echo "code $?"; seq 5 -2 1; seq 0 .1 0.3; seq -w 8 11; seq -w -2 1; seq -f '%03g' 1 3; seq -f 'm%02.0f.txt' 2; seq -s' ' 3; seq -3 -1; seq 1.5 3
seq; echo "code $?"; seq x; echo "code $?"; seq 1 0 3; echo "code $?"; seq 1 2 3 4; echo "code $?"; seq -f x 2; echo "code $?"; seq 1000000 1000001
### factor and numfmt
factor 1 7 100 x; echo "code $?"; echo 15 21 | factor
numfmt --to=iec 999 1000 1024 1100 10240 1048575; numfmt --to=si 999 1500 99999; numfmt --to=iec-i --suffix=B 4096; numfmt --from=iec 1K 1.5M; numfmt --from=si 2M
numfmt 1K; echo "code $?"; numfmt x; echo "code $?"; numfmt --from=auto 1Ki 1K; numfmt --to=iec --format='%.2f' 123456; numfmt --padding=8 --to=si 5000
ls -l /dev/null | numfmt --field=2 > /dev/null; printf 'a 2048\nb 4096\n' | numfmt --field=2 --to=iec; echo 'a:2048' | numfmt -d: --field=2 --to=iec
### base64 edge cases
echo aGk | base64 -d; echo " code $?"; echo 'aG k=' | base64 -di; echo; base64 none; echo "code $?"; printf '\377\000' | base64; seq 30 | base64 -w 20; base64 -w x; echo "code $?"; base64 -z; echo "code $?"; echo etcd | base32
### split by size, number and name
seq 10 > n
split -n 3 n c.; wc -c c.*; split -n l/2 -d --additional-suffix=.txt n d.; wc -l d.*; split -l 3 -a 3 n e.; ls e.*; split -b 1K n g.; ls g.*
split none; echo "code $?"; split -l 0 n; echo "code $?"; split --verbose -l 5 n v.; cat n | split -l 6 - w.; cat w.ab; split -C 8 n h.; head h.*
### csplit at patterns
printf 'h\n# a\n1\n# b\n2\n' > f
csplit f '/^#/' '{*}'; cat xx01; csplit -f part- -n 1 f 3; ls part-*; csplit f '/none/'; echo "code $?"; csplit -z -s f '/^#/' '{1}'; ls
### yes with words
yes | head -n 2; yes a b | head -n 1
### od formats
printf 'etcd\n\0\377' > f
od f; od -c f; od -tx1 f; od -An -tu1 f; od -Ax -tx1z f; od -tx4 f; od -b f; od -j 2 -N 2 -c f; od -td2 f; head -c 64 /dev/zero | od; head -c 64 /dev/zero | od -v -An -tx1; od -t x1c f; od -An -tu4 -N4 /dev/zero
od none; echo "code $?"; od -tq f; echo "code $?"; od -An -w4 -tx1 f; od -a f
### xxd and hexdump formats
printf 'etcd-3.5 member\n\0\1' > f
xxd f; xxd -c 8 f; xxd -g1 f; xxd -u -p f; xxd -l 4 f; xxd -s 5 -l 3 f; xxd -b -l 3 f; xxd f | xxd -r | cmp - f && echo same; xxd -i f; xxd -ps -c 4 f
hexdump -C f; hexdump f; hexdump -C -n 4 f; hexdump -C -s 4 f; head -c 64 /dev/zero | hexdump -C
### cmp messages
printf 'a\nb\n' > a; printf 'a\nc\n' > b; printf 'a\n' > c; printf 'a\nb' > d; : > e
cmp a b; echo "code $?"; cmp a a; echo "code $?"; cmp -s a b; echo "code $?"; cmp a c; cmp a d; cmp a e; cmp -l a b; cmp -b a b; cmp a none; echo "code $?"; cmp; echo "code $?"; cmp -n 2 a b; echo "code $?"; cmp -i 3 a b; echo "code $?"
### names of files and directories
basename a/b/; basename /; basename ''; basename a.db a.db; basename a b c; echo "code $?"; basename; echo "code $?"; basename -a x/a y/b; basename -z a | od -c
dirname; echo "code $?"; dirname a/b/ /a a//b .; for f in a/b.tar.gz; do echo "$(dirname "$f")/$(basename "$f" .tar.gz)"; done
### resolving symlinks
mkdir -p d/e; touch d/f; ln -s d l; ln -s none broken; ln -s ../f d/e/up
realpath d/../l/f; realpath -s l/f; realpath l/e/up; realpath new; realpath -e new; echo "code $?"; realpath -m no/where; realpath --relative-to=d l/e; realpath; echo "code $?"; realpath --relative-to d/e .
readlink l; readlink d; echo "code $?"; readlink -f new; readlink -f no/where; echo "code $?"; readlink -e broken; echo "code $?"; readlink -m no/where; readlink -n l; echo; readlink -f broken; readlink; echo "code $?"
cd "$(dirname "$(readlink -f "$0")")" && pwd
### cut errors
printf 'a:b:c\nplain\n' > f
cut -d: -f2- f; cut -d: -f-2 f; cut -c-2 f; cut -b 1,3 f; cut -d: -f0 f; echo "code $?"; cut -d:: -f1 f; cut -f x f; cut -c x f; cut -c1 -f1 f; cut -d: -c1 f; cut -x f; cut none -c1; cut -d ' ' -f 3-1 f
cut -c1-2,4 --output-delimiter=+ <<< abcdef; cut -d: -f3,1 f; cut -sd: -f9 f; cut -z -c1 f | od -c
### head and tail errors
head -x; echo "code $?"; tail --nosuch; echo "code $?"; head -c x; head -n
### columns of lists and tables
printf 'a b  c\nlonger x\n\nz  z z\n' > f
column -t f; column -t -o ' | ' f; column -t -N A,B,C f; column -s: -t <<< $'a::b\ncc:d:e'; column -t -R2 f; seq 30 | column -c 40; printf 'aa\nb\nc\n' | column -x; column none; echo "code $?"
### diff options that ignore differences
printf 'a\nb \n\nc\n' > l; printf 'A\nb\nc\n' > r
diff l r; echo "code $?"; diff -i l r; diff -w l r; diff -iwB l r; echo "code $?"; diff -q l r; diff -s l l; diff l; echo "code $?"; diff l none; echo "code $?"; diff -U1 --label a --label b l r; diff -U x l r; diff --nosuch; echo "code $?"; diff -I '^[aA]' l r; diff --strip-trailing-cr <(printf 'a\r\n') <(printf 'a\n') && echo same; cat l | diff - r > /dev/null; echo "code $?"; diff l r l
### diff of directories, once more
mkdir -p a/s b/s a/only; echo 1 > a/f; echo 2 > b/f; echo x > a/x; echo y > b/s/y; mkdir b/k; echo k > a/k
diff a b; echo "code $?"; diff -r a b; diff -rq a b; diff -rq -x f a b; diff -rN a b; diff a/f b
### patch options
seq 20 > f; sed 's/^10$/ten/; s/^18$/x/' f > g; diff -u --label a/f --label b/f f g > p; diff f g > n
patch < p; cmp f g && echo same; patch -R < p; sed -i 1d f; patch -p1 < p; echo "code $?"; head -9 f | tail -1; seq 20 > f; patch f n; cmp f g; seq 20 > f; patch -p1 --dry-run -i p; patch -s -p1 -b -i p; ls; patch -N -p1 < p; echo "code $?"; rm -f f.rej
printf 'other\n' > f; patch -p1 < p; echo "code $?"; cat f.rej; echo garbage | patch f; echo "code $?"
mkdir d; seq 20 > d/f; patch -d d -p1 < p; diff -uN --label /dev/null --label new /dev/null g | patch -p0; cmp g new && echo made
### numbers for reports
printf 'm1 10\nm2 30\nm1 5\n' | sort | awk '{s[$1]+=$2} END {for (k in s) print k, s[k]}' | sort -k2nr | nl -w1 -s' '
seq 5 | paste -sd+ | bc; seq 5 | tac | paste -sd,; wc -l < /dev/null; sort -u <<< $'b\na\nb' | wc -l; seq 3 | xargs -n1 expr 2 \*
### the newest and biggest files
for n in 1 2 3; do head -c ${n}000 /dev/zero > f$n; touch -d "2026-01-0$n" f$n; done
ls -t f* | head -n1; ls -S f* | tail -n1; du -b f* | sort -rn | head -n1 | cut -f2; find . -name 'f*' -printf '%T@ %p\n' | sort -rn | tail -n +2 | cut -d' ' -f2; ls -1t f* | tail -n +3 | xargs -r rm -v; ls f*
### secrets and codes
printf 's3cret' | base64 | base64 -d | wc -c; head -c 32 /dev/urandom | base64 -w0 | wc -c; head -c 8 /dev/urandom | od -An -tx1 | tr -d ' \n' | wc -c; head -c 4 /dev/urandom | xxd -p | wc -c; printf 'etcd' | hexdump -ve '1/1 "%02x"'; echo
### expand and unexpand, once more
printf 'a\tb\n' | expand; printf 'a\tb\n' | expand -t4; printf '        a\n' | unexpand | od -c | head -n1
### tables of members
printf '%s\n' 'NAME,LEADER' 'm1,true' 'member2,false' | column -s, -t
printf 'id: 8e9e05c52164694d\nname: m1\n' | column -t -s: ; printf 'm1 1\nm2 2\n' | while read -r n v; do printf '%-10s|%5d\n' "$n" "$v"; done
### abbreviated long options
seq 3 | sort --rev; seq 3 | head --lines=1; seq 3 | tail --lines 1; printf 'b\na\n' | sort --unknown; echo "code $?"; echo a | wc --lin; ls --all | head -n1; echo a:b | cut --delim=: --fields=2; sort --version > /dev/null; echo "code $?"; mkdir --par x/y; cp --recursive x z; ls z
### hexdump by a format
printf 'etcd' | hexdump -ve '1/1 "%02x"'; echo; printf 'etcd' | hexdump -e '4/1 "%02x " "\n"'; printf 'etcdetcd' | hexdump -v -e '/1 "%u\n"' | head -n 2; printf 'ab' | hexdump -e '"%_p"'; echo; printf 'etcd' | hexdump -n 4 -e '"%u\n"'; printf '\1\2\3\4\5\6\7\10' | hexdump -e '8/1 "%02X" "\n"'
### tr with classes, ranges and errors
echo 'Hello, World 42' | tr -d '[:punct:]'; echo 'a  b' | tr -s '[:space:]' '_'; echo abc | tr 'a-c' 'A-C'; echo 'a/b' | tr / '\n'; echo abc | tr -c 'b\n' x; echo 'a\b' | tr '\\' /; echo aabb | tr -s ab; echo aabbc | tr -ds a b; printf 'a\0b' | tr '\0' ,; echo; echo abc | tr -t abc x; echo '[x]' | tr -d '[]'; echo a-b | tr -- - _; echo abc | tr 'abc' '[x*]'; echo aBc | tr '[:upper:][:lower:]' '[:lower:][:upper:]'; echo äö | tr -d ä
tr; echo "code $?"; tr a; echo "code $?"; tr -d a b; echo "code $?"; echo a | tr z-a x; echo "code $?"; tr a b c; echo "code $?"; echo a | tr a ''; echo "code $?"; tr -x; echo "code $?"; echo a | tr '[:nope:]' x; tr -cd 'a-z0-9' < /dev/urandom | head -c 12 | wc -c
### which of several
which ls nosuch cat; echo "code $?"; which; echo "code $?"; which -x; echo "code $?"; printf '#!/bin/sh\n' > t; which ./t; echo "code $?"; chmod +x t; which ./t; PATH=.:$PATH; which t; which ls > /dev/null && echo there
### strings and tabs
printf 'ab\0abcd\0\1longer text\n\377xyz12' > f; strings f; strings -n 6 f; strings -t d f; strings none; echo "code $?"; printf 'a\tb\tc\n' | expand -t 2,4; printf 'a        b\n        c       d\n' | unexpand -a | od -c; expand -t x < /dev/null; echo "code $?"
### passwords from /dev/urandom
cat /dev/urandom | tr -dc 'a-zA-Z0-9' | fold -w 32 | head -n 1 | wc -c
tr -dc 'a-z' < /dev/urandom | head -c 16 | wc -c; od -An -N4 -tu4 < /dev/urandom | wc -l; xxd -l 8 -p < /dev/urandom | wc -c; cat /dev/urandom | base64 | head -c 40 | wc -c; hexdump -n 4 -e '"%08x"' /dev/urandom | wc -c; < /dev/urandom tr -dc '0-9' | head -c 6 | wc -c; base64 /dev/urandom | head -n 2 | wc -l; yes | nl | tail -n +3 | head -n 2; cat /dev/zero | head -c 5 | wc -c; seq 1 inf 2> /dev/null | head -n 2; echo done
### cat shows unprintable characters
printf 'a\001\177\n\tä\r\n\n\n\nb' > f; cat -A f; echo; cat -v f; echo; cat -et f; echo; cat -nE f; echo; cat -s f; echo; cat -b f; echo; cat none f -q; cat d none; mkdir d; cat d; echo "code $?"; cat -u < f | wc -c; echo x | cat - f | head -n 1
### comm and join of unsorted lines
printf '2\n10\n1\n' > u; comm u u; echo "code $?"; join u u; echo "code $?"; printf '2\n3\n' > s; comm u s; echo "code $?"; join u s; echo "code $?"; comm --nocheck-order u s; sort u | comm -12 - <(sort s); cut -c1-2,3 --output-delimiter=+ <<< abcd; cut -d, -f2 --complement <<< a,b,c
### forms of options that scripts use
seq 30 > n; tail -5 n | head -2; head -n5 n | tail -n1; tail -n+29 n; head -qn1 n n; tail -qn 1 n n; head -c1K n | wc -c; head --lines=-28 n; tail -c 3 n; head -vn1 n; tail -vn1 n; sort -rnk1 n | head -n1; sort n -n -o m; tail -n1 m; sort -t, -k 2n,2 <<< $'a,2\nb,1'; cut -f1 -d' ' <<< 'a b'; wc -lc n; uniq -c n | tail -n1; nl -ba -w3 n | tail -n1; paste -d, - - < n | tail -n1; split -dl 10 n p; ls p*; tr -d '\n' < n | wc -c; sort -k1,1nr -k2 n | head -n1
### etcd's tables
cat > t <<'X'
+------------------+---------+--------+
|        ID        | STATUS  |  NAME  |
+------------------+---------+--------+
| 8e9e05c52164694d | started | m1     |
| 91bc3c398fb3c146 | started | m2     |
+------------------+---------+--------+
X
grep started t | tr -d ' ' | cut -d'|' -f2,4 --output-delimiter=' ' | sort -k2; tail -n +4 t | head -n -1 | cut -c3-18; grep -c started t; sed 1,3d t | tr -s ' |' '\n' | grep '^m' | paste -sd' '
### aligned reports
printf '%s\n' 'm1 3.5.12 25MB' 'member10 3.5.9 1GB' | sort -k2V | column -t; printf 'a\tb\tlong name\n' | column -ts $'\t'; printf '1\n22\n' | sort -rn | nl -w1 -s') '; printf 'x=1\ny=22\n' | column -t -s= -o' = '
### sums and means
printf '10\n20\n40\n' > f; paste -sd+ f | bc; echo "scale=2; ($(paste -sd+ f)) / $(wc -l < f)" | bc; sort -n f | sed -n '2p'; sort -n f | tail -n1; echo "$(sort -n f | head -n1)..$(sort -n f | tail -n1)"; echo "x=5; x*2; x^2" | bc; echo 'scale=3; 22/7' | bc -l; echo "5.5 > 5" | bc; printf '%.1f\n' "$(echo '10/4' | bc -l)"; bc <<< "scale=1; 1024*1024/1000"; echo "100 * 3 / 7" | bc; echo 'a=10;b=3;a%b' | bc
### two manifests side by side
printf 'a\nb\nc\n\n\tt\tu\nsame\ngone\nend\n' > x; printf 'a\nB\nc\n\nd\ne\nsame\nend\n    - --initial-cluster=m1=https://10.0.0.1:2380,m2=https://10.0.0.2:2380,m3=x\n' > y
diff -y x y; diff -y -W 30 --suppress-common-lines x y; echo $?; diff -yt -W 41 x y; diff -y --left-column -W 50 y x; diff -y x x; echo $?; diff -y -W x x y; diff -yq x y; diff -yi -W 20 x y
### numfmt keeps the column width
printf 'a 1048576\nb   2048 x\n c\t1\n' | numfmt --field=2 --to=iec-i --suffix=B; printf ' 2048 a\n2048 b\n' | numfmt --to=iec
### diff ignores lines that match a basic expression
printf 'rev=1\nsame\nterm (1)\n' > a; printf 'rev=22\nsame\nterm (2)\n' > b
diff -I '^\(rev\|term\)' a b; echo "code $?"
diff -I '^rev=[[:digit:]]\+$' -I 'term (' a b; echo "code $?"
diff -I 'rev=1$' a b; echo "code $?"
diff -I '\(' a b 2> /dev/null; echo "code $?"
### files named like JavaScript object properties
echo one > constructor; echo two > toString; cat constructor toString; wc -l constructor; grep -c o toString; sha256sum constructor
### seq -w keeps leading zeros
for n in $(seq -w 01 03); do echo "etcd-$n"; done; seq -w 8 -4 004; seq -w 9 10
### xargs with a size limit and an EOF string
echo one two three | xargs -s 13 echo; echo one two three | xargs -s 12 echo; printf 'a b\nEND c\nd\n' | xargs -E END
### splitting manifests with csplit
printf -- '---\nkind: A\nname: a\n---\nkind: B\n---\nkind: C' > all.yaml
csplit -z -f doc- -b '%02d.yaml' all.yaml '/^---$/' '{*}'; csplit -s -z -f bare- --suppress-matched all.yaml '/^---$/' '{*}'
csplit -f lines- all.yaml 2 '{2}'; csplit -f skip- all.yaml '%kind: B%-1' '/kind/+1'
csplit all.yaml 3 '{*}'; csplit -k -f kept- all.yaml '/kind/' '{5}'; csplit all.yaml 0; csplit all.yaml 4 2; csplit all.yaml '/a'
### join pads rows, and xargs traces commands
printf 'm1 a b\nm2 c d\n' > one; printf 'm1 x\nm4 y\n' > two
join -a1 -a2 -e NA -o auto one two; printf 'a b,,c,' | xargs -t -d, -I{} echo '<{}>' 2>&1; printf 'x' | tac -b -s,
### a range cannot begin where one ends
echo a-b | grep -E '^[a-z-_]+$'; echo $?; echo a-b | grep -E '^[a-z_-]+$'; [[ a-b =~ ^[a-z\-_]+$ ]]; echo $?; echo a | sed 's/[a-c-e]//'; echo - | grep '[a-c-]'
