### a word and its line number
printf 'one\ntwo\nthree two\n' > f
grep two f; grep -n two f; grep -c two f
### no match exits with 1
printf 'a\n' | grep b; echo "code $?"
### a missing file exits with 2
grep a none; echo "code $?"
grep -s a none; echo "code $?"
### file names are printed for several files
echo "an error" > a.log; echo fine > b.log; echo "error 2" > c.log
grep error *.log; grep -l error *.log; grep -L error *.log; grep -h error *.log
### -i and -v
printf 'Error 1\nok\nERROR 2\n' > f
grep -i error f; grep -vi error f
### -o prints only the match
echo '"revision":4711,"term":2' | grep -o '"revision":[0-9]*' | grep -o '[0-9]*$'
### extended expressions
printf 'm1 started\nm2 unstarted\nm3 failed\n' | grep -E ' (started|failed)$'
printf 'aa\nab\n' | grep -E 'a{2}'
### basic expressions need backslashes
printf 'ab\nabab\na+\n' > f
grep 'a+' f; grep '^\(ab\)\{2\}$' f; grep 'm\|a+' f
### fixed strings
printf '1.2\n1x2\n' | grep -F 1.2
printf 'a*b\nab\n' | grep -F 'a*b'
### whole words and lines
printf 'etcd\netcdctl\nmy etcd\n' > f
grep -w etcd f; echo --; grep -x etcd f
### context lines
seq 10 | grep -A1 -B1 5
seq 10 | grep -C1 -E '^(2|8)$'
### quiet, for conditions
if printf 'healthy\n' | grep -q healthy; then echo up; fi
### -m limits the matches
seq 100 | grep -m 3 5
### recursive search
mkdir -p conf/sub; echo "url=x" > conf/a; echo "url=y" > conf/sub/b; echo none > conf/c
grep -r url conf | sort
grep -rl url conf | sort
grep -rh --include='b*' url conf
### patterns from a file
printf 'm1\nm3\n' > down
printf 'm1 a\nm2 b\nm3 c\n' | grep -f down
printf 'm1 a\nm2 b\nm3 c\n' | grep -v -f down
### filtering comments and empty lines
cat <<X | grep -Ev '^[[:space:]]*(#|$)'
# comment
name: m1

  # another
port: 1
X
### a pattern that begins with a dash
printf -- '--name m1\n' | grep -- --name
printf -- '--name m1\n' | grep -e --name
### several patterns
printf 'a\nb\nc\n' | grep -e a -e c
### classes
printf 'a1\nB2\n_3\n' | grep '^[[:upper:]]'
printf 'a1\nB2\n_3\n' | grep -v '[[:alpha:]]'
### perl expressions
echo 'name=m1 port=2379' | grep -oP 'port=\K\d+'
echo 'id: 42;' | grep -oP '(?<=id: )\d+(?=;)'
### the process list trick
printf 'root 12 etcd --name m1\nroot 99 grep [e]tcd\n' | grep '[e]tcd'
### an invalid expression
echo a | grep 'a\('
echo "code $?"
### an unknown option
echo a | grep --nosuch a 2> /dev/null; echo "code $?"
### byte offsets
printf 'abc abc\n' | grep -bo b
### certificates in a bundle counted
cat <<X > bundle.pem
-----BEGIN CERTIFICATE-----
AAA
-----END CERTIFICATE-----
-----BEGIN CERTIFICATE-----
BBB
-----END CERTIFICATE-----
X
grep -c 'BEGIN CERT' bundle.pem
### egrep and fgrep
printf 'a.b\nc\n' | egrep 'a|c' 2> /dev/null
printf 'a.b\nacb\n' | fgrep a.b 2> /dev/null
### -H prints the name of a single file
echo x > f
grep -H x f; grep -Hn x f; grep -c x f /dev/null
### addresses in a text
echo 'peers 10.0.0.1:2380 and 10.0.0.12:2380' | grep -oE '([0-9]{1,3}\.){3}[0-9]{1,3}'
### a back-reference
printf 'abab\nabba\n' | grep -E '^(ab)\1$'
### binary files
printf 'a\0b\n' > f
grep b f; grep -a -c b f
### nothing found in several files
printf 'a\n' > f; printf 'b\n' > g
grep x f g; echo "code $?"; grep a f g; echo "code $?"
### a missing file and a matching one
echo a > f
grep a f none; echo "code $?"
grep -q a none f; echo "code $?"
grep -qs a none f; echo "code $?"
### a directory without -r
mkdir d; echo a > f
grep a d f; echo "code $?"
grep -s a d; echo "code $?"
grep -d skip a d f; echo "code $?"
### counted in each file
printf 'a\na\n' > f; printf 'b\n' > g
grep -c a f g; grep -ch a f g; grep -vc a f g
### a count of zero
printf '' | grep -c a; echo "code $?"
grep -c '' < /dev/null
### NUL-terminated file names
echo a > 'two words'; echo a > f
grep -lZ a * | tr '\0' '|'; echo
grep -cZ a f 'two words' | tr '\0' '|'
### matching file names passed to another command
mkdir logs; echo panic > logs/1.log; echo fine > logs/2.log
grep -rlZ panic logs | xargs -0 rm; ls logs
### -L lists files without a match
printf 'a\n' > f; printf 'b\n' > g
grep -L a f g; echo "code $?"
grep -L x f; echo "code $?"; grep -lv a f g; echo "code $?"
### numbers and names together
printf 'x\na\n' > f; cp f g
grep -n a f g; grep -nh a f g; grep -bn a f; grep -Hbn a f
### the offset of each match
printf 'ab ab\nab\n' > f
grep -ob ab f; grep -on ab f; grep -onH b f
### offsets after non-ASCII characters
printf 'für alle\nalle\n' | grep -ob alle
### context before and after
seq 20 > n
grep -B2 7 n; echo; grep -A2 -e 5 -e 15 n; echo; grep -C2 10 n; echo; grep -2 10 n
### context with numbers and names
seq 9 > n
grep -n -C1 5 n; grep -nH -A1 5 n; grep -c -C1 5 n
### adjacent context groups are merged
seq 9 | grep -A1 -e 3 -e 5; echo; seq 9 | grep -C1 -e 3 -e 5; echo; seq 9 | grep -A0 -e 3 -e 5 -e 6
### --group-separator
seq 9 | grep -A1 --group-separator='***' -e 2 -e 7
seq 9 | grep -A1 --no-group-separator -e 2 -e 7
### context with -v
seq 9 | grep -v -A1 '[2-9]'; seq 9 | grep -nvC1 '[1-46-9]'
### a limit with context
seq 30 | grep -m1 -A3 5; seq 30 | grep -m2 -n 5; seq 3 | grep -m0 2; echo "code $?"
### a limit for each file
seq 30 > a; cp a b; grep -m2 5 a b; grep -cm2 5 a b; grep -vm2 5 a
### the rest of the input after a limit
seq 5 > n
{ grep -m1 2; echo rest; cat; } < n
### context in several files
printf 'a\nb\nc\n' > f; cp f g
grep -A1 b f g; grep -hB1 b f g
### -o with several matches in a line
echo 'a=1, b=22, c=333' | grep -oE '[0-9]+'
echo 'a=1, b=22' | grep -oE '[a-z]=[0-9]' | tr '\n' ' '; echo
echo abc | grep -o 'x*'; echo "code $?"
### -o with -v
printf 'a\nb\n' | grep -vo a; echo "code $?"
### the longest alternative wins
echo foobar | grep -oE 'foo|foobar'
echo 'abcd' | grep -oE '(a|ab)(c|bcd)'
echo 'm1 m10 m100' | grep -oE 'm1|m10|m100'
printf 'unhealthy\n' | grep -oE 'un|unhealthy|healthy'
### -w matches whole words
printf 'etcd\netcd-main\netcd_main\nmyetcd\n' | grep -w etcd
printf 'foo-bar foobar\n' | grep -ow 'foo\|foobar'
printf 'x\n\ny z\n' | grep -cw ''
### word boundaries
printf 'start\nrestart\nstarted\n' > f
grep '\<start' f; echo; grep 'start\>' f; echo; grep '\bstart\b' f; echo; grep 'e\Bstart' f; grep '\Bstart' f
### \w and \W
echo 'a_1 b-2' | grep -o '\w\+'; echo 'a_1 b-2' | grep -oE '\W'; printf 'a b\nab\n' | grep -c '\s'; printf 'a b\n  \n' | grep -c '\S'
### -Fx matches whole lines
printf 'a.b\naxb\na.bc\n' | grep -Fx a.b
printf 'a.b\naxb\n' | grep -x a.b
### -F with -w and -i
printf 'Max.Size\nMaxxSize\nMax.Sizes\n' > f
grep -Fi max.size f; grep -Fiw max.size f; grep -Fo .S f
### several fixed strings
printf 'a+b\n[x]\nc\n' | grep -F -e 'a+b' -e '[x]'
printf 'one\ntwo\nthree\n' | grep -F 'one
three'
### patterns on several lines
printf 'one\ntwo\nthree\n' | grep 'one
three'
printf 'one\ntwo\nthree\n' | grep -E 'on|x
e{2}'
### -f combined with -e
printf 'a\n' > p; printf 'a\nb\nc\n' > f
grep -f p -e c f; grep -c -f p f; grep -f - f < p
### an empty pattern file
printf '' > none; printf '\n' > all; printf 'a\nb\n' > f
grep -f none f; echo "code $?"; grep -v -f none f; grep -c -f all f
### an unreadable pattern file
echo a | grep -f none; echo "code $?"
### the difference of two line sets
printf 'a\nb\nc\n' > all; printf 'b\n' > some
grep -vxFf some all; grep -xFf some all
### repetition in braces
printf 'a\naa\naaa\naaaa\n' > f
grep -xE 'a{2,3}' f; echo; grep -xE 'a{3,}' f; echo; grep -xE 'a{,2}' f; echo; grep -x 'a\{2\}' f; grep -cE 'a{0}b' f
### literal braces
echo 'a{x' | grep -E 'a{x'; echo 'a{1' | grep -E 'a{1'; echo 'a{}' | grep -E 'a{}'; echo 'x{1}' | grep 'x{1}'; echo '{"a"' | grep -oE '{"a"'
### json by basic expressions
echo '{"health":"true","n":[1,2]}' > j
grep -o '{"health"' j; grep -o '\[1,2\]' j; grep -c '"health":"true"' j
### literal asterisks
echo '*a' | grep '*a'; echo 'a*b' | grep 'a\*b'; echo '*' | grep '^*'; echo '(*a)' | grep '(*a)'; echo 'x*a' | grep '\(*a\)'
### characters that are literal in basic expressions
echo 'a+b?c|d(e)' | grep 'a+b?c|d(e)'
echo 'aab' | grep 'a\+b'; echo b | grep 'a\?b'; echo d | grep 'c\|d'
### anchors in the middle
echo 'a^b$c' | grep 'a^b$c'; echo 'a^b' | grep -E 'a^b'; echo "code $?"
printf 'ab\nb\n' | grep '\(^a\|^b\)'; printf 'ab\nb\n' | grep -E '(b$)'; echo 'cost $5' | grep '$5'
### an empty line
printf 'a\n\n \nb\n' > f
grep -n '^$' f; grep -c . f; grep -vn '^ *$' f
### bracket expressions with special members
echo 'a]b' | grep -o '[]]'; echo 'a-b' | grep -o '[a-]'; echo 'a^b' | grep -o '[b^]'; echo 'a\b' | grep -o '[\]'; echo 'a]b' | grep -o '[^]a]'
echo 'a[b' | grep -o '[[]'
### named character classes
printf 'aB3 _-\t.\n' > f
for name in alpha digit alnum upper lower space blank punct xdigit graph print; do echo "$name: $(grep -o "[[:$name:]]" f | wc -l)"; done
grep -o '[^[:alnum:][:space:]]' f
### an invalid character class
echo a | grep '[[:letters:]]'; echo "code $?"
echo a | grep '[:alpha:]'; echo "code $?"
### ranges
echo 'aBc19' | grep -o '[a-c]'; echo 'aBc19' | grep -o '[A-Z0-5]'; echo a | grep '[z-a]'; echo "code $?"
### other invalid expressions
for broken in 'a[' '\(a' 'a\)' 'a\{1' 'a\{x\}' 'a\{2,1\}' 'a[b' '\(a\)\2' 'a\'; do echo a | grep -- "$broken"; echo "$broken: $?"; done
### invalid extended expressions
for broken in '(a' 'a[b' 'a{2,1}' '(a)\2' 'a{99999}'; do echo a | grep -E -- "$broken"; echo "$broken: $?"; done
echo 'a)' | grep -E 'a)'
### a repetition with no operand
echo ba | grep -E '*a'; echo ba | grep -E 'x|+a'; echo '{1}a' | grep -E '{1}a'
### repetition of repetition
echo aab | grep -oE 'a**b'; echo aab | grep -oE '(a+)+b?'; echo aab | grep -o 'a*\{1,2\}'
### empty alternatives
echo a | grep -cE 'a|'; echo b | grep -cE '(a|)b'; echo a | grep -cE '()'; echo a | grep -E 'x||y'
### back-references
printf 'abba\nabab\n' > f
grep '\(a\)\(b\)\2\1' f; grep -E '(a)(b)\1\2' f; grep -E '(.)\1' f; echo 'the the end' | grep -oE '\b(\w+) \1\b'
grep -e '\(a\)b\1' -e '\(b\)\1' f
### unicode
printf 'é\nE\nñandú\n' > f
grep -c '^.$' f; grep -i 'É' f; grep -o '\w*' f; grep -o '[[:lower:]]' f | wc -l
### characters beyond the basic plane
printf 'ok 🚀 done\n' | grep -o 'k . d'; printf '🚀\n' | grep -cx .; printf '🚀a\n' | grep -o '[🚀🚂]'
### invalid UTF-8
printf 'a\nb\377 a\na2\n' > f
grep a f > out; echo "code $?"; cat out; grep -a a f | od -An -c; grep -c a f; grep -o a f
### a log with a NUL byte
printf 'one error\n\0\ntwo error\n' > f
grep error f; grep -a error f | tr '\0' .; grep -c error f; grep -I error f; echo "code $?"; grep -q error f; echo "code $?"; grep -l error f
grep --binary-files=text -n error f; grep --binary-files=without-match error f; echo "code $?"
### a binary file without a match
printf 'a\0b\n' > f; grep x f; echo "code $?"; grep -v x f
### NUL-terminated records
printf 'a b\0c\0a\nd\0' > f
grep -z a f | tr '\0' '|'; echo; grep -zc a f; grep -zx c f | tr '\0' '|'; echo; grep -z 'a.d' f | tr '\0\n' '|_'; echo
find . -name f -print0 | grep -z f | tr '\0' '\n'
### -z matches across lines
printf 'begin\nmiddle\nend\n' > f
grep -zo 'begin.*end' f | tr '\0' '\n'; grep -Pzo 'begin\n.*\n' f | tr '\0' '\n'
### CRLF line endings
printf 'a\r\nb\n' > f
grep -c 'a$' f; grep -c $'\r' f; grep -c $'a\r$' f; grep -l $'\r$' f
### a last line without a newline
printf 'a\nb' > f
grep b f; grep -c '' f; grep -v a f; printf 'b' | grep -o b
### colours
printf 'one two one\n' > f
grep --color=always one f; grep --color=always -n two f; grep --color=always -H two f; grep --color=always -o one f; grep --colour=always -c one f
grep --color=auto one f; grep --color=never one f; grep --color one f
### colours with context
seq 9 > n
grep --color=always -A1 -n -e 3 -e 7 n; grep --color=always -v '[1-8]' n; grep --color=always -l 3 n
### colours with empty matches
echo abc | grep --color=always ''; echo abc | grep --color=always 'x*'; echo abc | grep --color=always -E '^|b'
### -T aligns with tabs
printf 'a\n' > f; grep -T a f; grep -nT a f; grep -HnbT a f
### --label
echo a | grep -H a; echo a | grep --label=stdin -H a; echo a | grep -c a -; echo a | grep -n a - /dev/null; echo a | grep -l a
### stdin among files
echo 'a 1' > f; echo 'a 2' | grep a f -; echo 'a 2' | grep a - f
### directory options
mkdir -p conf/sub; echo "url=x" > conf/a.yaml; echo "url=y" > conf/sub/b.conf; echo "url=z" > conf/sub/c.yaml
grep -r url . | grep -v script.sh | sort; grep -r url conf/sub | sort; (cd conf; grep -r url | sort); grep -rn url conf/a.yaml; grep -rH url conf/a.yaml; grep -rc url conf | sort
### --include and --exclude
mkdir -p d/sub/deep; for f in a.log b.txt sub/c.log sub/deep/d.log; do echo x > d/$f; done
grep -rl --include='*.log' x d | sort; echo; grep -rl --exclude='*.log' x d; echo; grep -rl --exclude-dir=deep x d | sort; echo
grep -rl --include='*.txt' --include='c*' x d | sort; echo; grep -rl --exclude-dir=sub --include='*.log' x d; grep -l --include='*.log' x d/a.log d/b.txt; grep -rl --exclude-dir=d x d; grep -rl --include='[ab].*' x d | sort
### links in directories
mkdir d e; echo x > e/f; ln -s ../e/f d/l; ln -s ../e d/m
grep -r x d; echo "code $?"; grep -R x d | sort; grep -r x d/l
### a missing directory
grep -r x none; echo "code $?"
### hidden files are searched, too
mkdir d; echo x > d/.hidden; grep -r x d; grep x d/*; echo "code $?"
### long options
printf 'Etcd\netcd up\n' > f
grep --ignore-case --count etcd f; grep --invert-match up f; grep --line-number --word-regexp etcd f; grep --only-matching up f; grep --max-count=1 --ignore-case etcd f
grep --regexp=up f; grep --extended-regexp 'u(p)' f; grep --fixed-strings up f; grep --files-with-matches up f; grep --quiet up f; echo "code $?"; grep --after-context=1 --no-filename Etcd f; grep --line-regexp Etcd f
### abbreviated long options
printf 'Etcd\netcd up\n' > f
grep --ign --cou etcd f; grep --line-n up f; grep --in etcd f; echo "code $?"; grep --no-m etcd none; echo "code $?"
### options after operands
printf 'A\nb\n' > f
grep a f -i; grep a -n f -i; grep -- -i f; echo "code $?"
### grouped options
printf 'x Error a\ny error b\n' > f
grep -inw error f; grep -ioE 'error [ab]' f; grep -ciE '^(x|y)' f; grep -A1n x f; grep -ne Error f; grep -hniE -m1 error f
### --no-ignore-case
printf 'A\na\n' | grep -i --no-ignore-case a; printf 'A\na\n' | grep -y a
### invalid option values
echo a | grep -A x a; echo "code $?"; echo a | grep -m x a; echo "code $?"; echo a | grep --binary-files=x a; echo "code $?"; echo a | grep -C; echo "code $?"; echo a | grep -E -F a; echo "code $?"; echo a | grep -D x a; echo "code $?"
### no pattern
grep; echo "code $?"; grep -i; echo "code $?"; grep -k a; echo "code $?"
### help and version
grep --help | head -n 5; grep --version | head -n 1; grep -V | wc -l; grep --help | wc -l
### perl lookaround
echo 'price: 42 eur, 7 usd' | grep -oP '\d+(?= eur)'; echo 'foobar foobaz' | grep -oP 'foo(?!bar)\w+'; echo 'a1 b2' | grep -oP '(?<!a)\d'
### perl expressions with names and flags
echo 'Key=Value' | grep -oP '(?i)key=\K.*'; echo 'abab' | grep -oP '(?<x>ab)\k<x>'; echo 'abab' | grep -oP '(?P<x>ab)(?P=x)'; echo 'aXbX' | grep -oP 'a.*?X'; echo 'aXbX' | grep -oP 'a[^X]++X'
### perl quoting and whitespace escapes
echo 'a.b*c' | grep -oP '\Qb*\E.'; echo 'a  b' | grep -cP 'a\h+b'; echo 'ab' | grep -cP '(?x) a  b # both'; printf 'a\tb\n' | grep -cP '\t'; echo 'é' | grep -cP '\x{e9}'
### perl classes
echo 'ab12_;x' | grep -oP '[[:alpha:]]+'; echo 'ab12-x' | grep -oP '[\w-]+'; echo 'a b' | grep -oP '\S+'; echo 'x{1}' | grep -oP '{1}'; echo '[a]' | grep -oP '[][]'
### \K omits the preceding text
echo 'a1b2b3' | grep -oP 'a.*\Kb.'; echo 'user=root uid=0' | grep -oP '(user|uid)=\K\w+'; echo '"token":"abc"' | grep -oP '"token":"\K[^"]+'
### invalid perl expressions
for broken in '(a' 'a)' '[a' '*a' 'a\'; do echo a | grep -P -- "$broken"; echo "$broken: $?"; done; grep -P -e a -e b /dev/null; echo "code $?"
### perl expressions with other options
printf 'Etcd 3\netcd 4\n' > f; grep -Pi 'etcd \d' f; grep -Pvc '3$' f; grep -Pn '\d$' f; grep -Pw 'etcd' f; grep -Px '\w+ \d' f; grep -Pl 4 f
### a status in conditions
echo 'status: ok' > f
grep -q ok f && echo yes || echo no; grep -q bad f && echo yes || echo no; if ! grep -q bad f; then echo none; fi; until grep -q ok f; do :; done; echo done
### -q stops the writer
while :; do echo y; done | grep -q y; echo "code $?"; seq 100000 | grep -q '^5$'; echo "code $?"; while :; do echo y; done | grep -m2 y
### --line-buffered
(echo a; sleep 0.1; echo b) | grep --line-buffered . | while read -r line; do echo "got $line"; done
### into a file of the same directory
echo a > f; grep a f > found; cat found; grep -h a f found >> all; cat all
### a process by its name
printf '  1 ?  etcd\n 22 ?  sshd\n' | grep -w 'etcd$' | grep -o '[0-9]\+'
### health of endpoints
cat > health <<X
http://m1:2379 is healthy: successfully committed proposal: took = 2.1ms
http://m2:2379 is unhealthy: failed to commit proposal: context deadline exceeded
X
grep -c 'is healthy' health; grep -v 'is healthy' health | grep -o '^[^ ]*'; grep -oE 'took = [0-9.]+ms' health; grep -o 'm[0-9]*' health | sort -u
### flags in a manifest
cat > etcd.yaml <<X
    - --advertise-client-urls=https://10.0.0.1:2379
    - --data-dir=/var/lib/etcd
    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
X
grep -e --data-dir etcd.yaml; grep -- '--trusted-ca-file' etcd.yaml | grep -o '/.*'; grep -E -- '--(data|wal)-dir=' etcd.yaml | grep -oP '(?<==).*'; grep -A1 advertise etcd.yaml | tail -n 1
### json numbers
echo '{"revision":4711,"raftTerm":2,"leader":10276657743932975437}' > s
grep -oE '"revision":[0-9]+' s | grep -oE '[0-9]+$'; grep -o '"leader":[0-9]*' s | cut -d: -f2; egrep -o '[0-9]+' s
### log levels
printf '{"level":"info"}\n{"level":"warn"}\n{"level":"fatal"}\n' > l
grep -E '"level":"(warn|error|fatal|panic)"' l; grep -v '"info"' l | wc -l; grep -ci WARN l
### dates and addresses
printf '2026-01-02T03:04:05Z host=10.0.0.1\nno date\n' > f
grep -oE '[0-9]{4}(-[0-9]{2}){2}' f; grep -oE '([0-9]+\.){3}[0-9]+' f; grep -vE '^[0-9]{4}-' f; grep -E '^[^ ]+T0[0-3]:' f
### zgrep on compressed files
printf 'ok\nerror 1\n' > a; printf 'error 2\n' > b
zgrep error a b; zgrep -c error a; zgrep -h error a b; cat a | zgrep -n error; zgrep nothing a; echo "code $?"
### the output of a command
set -- $(printf 'm1 a\nm2 b\n' | grep m2); echo "$2"; lines=$(printf 'a\nb\n' | grep -c .); echo "$lines lines"
### a here string
grep -o 'b.' <<< 'abc'; grep -c a <<< $'a\na'; grep b <(printf 'a\nb\n')
### obsolete forms
printf 'a\nb\n' > f; grep -1 a f; grep -U a f; grep -u a f
### zgrep on missing files
echo a > f; zgrep a none; echo "code $?"; zgrep a none f; echo "code $?"; zgrep -s a none.gz; echo "code $?"
### perl groups with inline flags
echo 'foo FOO' | grep -oP '(?i:f)oo'; echo 'foo fOO' | grep -oP 'f(?i)oo'; echo 'aXb' | grep -oP '(?i)[w-y]b'; echo 'ab' | grep -oP '(?i)A(?-i)B'; echo "code $?"
