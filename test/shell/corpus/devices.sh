### cat and similar tools read devices
echo a | cat /dev/null /dev/stdin; echo b | cat /dev/fd/0; cat /proc/self/fd/3 3<<< c
for p in head tail sort uniq wc tac nl rev base64 md5sum sha256sum cksum od xxd fold paste strings; do $p /dev/null; echo x | $p /dev/stdin; done
### cut, join, comm, split and cmp read devices
echo a:b | cut -d: -f2 /dev/null /dev/stdin
echo a > f; echo a | comm /dev/stdin f; comm f /dev/null; echo a | join f /dev/stdin
echo a | cmp f /dev/stdin && cmp f /dev/null
echo a | split /dev/stdin; split /dev/null y
### diff with devices
echo a > f; diff /dev/null f; echo b | diff f /dev/stdin; diff f /dev/fd/3 3< f && echo same
### patterns and programs from devices
printf 'a\nb\n' > f
echo a | grep -f /dev/stdin f; grep -f /dev/null f; grep -vf /dev/null f
echo s/a/x/ | sed -f /dev/stdin f; sed -f /dev/null f; echo z | sed '1r /dev/stdin' f
echo '{print NR}' | awk -f /dev/stdin f; awk '{print}' /dev/fd/3 3< f
### jq with devices
echo '{"a":1}' > f
jq . /dev/null; jq -c . /dev/stdin < f; echo .a | jq -f /dev/stdin f; jq -nc --slurpfile x /dev/stdin '$x' < f; jq -n --rawfile x /dev/null '$x'
### copies from and to devices
echo a | cp /dev/stdin f; cp f /dev/stdout; cp f /dev/stderr; cp f /dev/null; cp /dev/null g
echo b | install -m 600 /dev/stdin h; install -m 640 /dev/null i
### install -D from a here-document
install -D -m 644 /dev/stdin etc/unit/a.service <<END
[Unit]
END
### dd with devices
echo a | dd if=/dev/stdin of=/dev/stdout status=none; echo b | dd of=/dev/stderr status=none; dd if=/dev/null of=f status=none
### tee to devices and descriptors
echo a | tee /dev/stderr /dev/null /dev/fd/3 3> f
echo b | tee -a /dev/stdout; echo c | tee /proc/self/fd/2
### devices as output files
printf 'b\na\na\n' > f
sort -o /dev/stdout f; sort -o /dev/null f; uniq f /dev/stdout; sed -n 'w /dev/stderr' f; xxd f /dev/stdout
### tar with devices
echo a > f
tar czf /dev/stdout f | tar tzf /dev/stdin; echo f | tar cf /dev/null -T /dev/stdin; tar cf e.tar -T /dev/null; tar tf e.tar
tar cf - -X /dev/null f | tar t
### gzip with devices
echo a | gzip -c /dev/stdin | gzip -dc /dev/stdin; echo b | gzip | zcat /dev/stdin
### checksums verified from stdin
echo a > f; sha256sum f | sha256sum -c /dev/stdin
### xargs, source and bash with devices
echo a | xargs -a /dev/stdin echo; xargs -a /dev/null echo none
. /dev/null; echo 'echo sourced' | . /dev/stdin; . /dev/fd/3 3<<< 'echo three'
echo 'echo run $1' | bash /dev/stdin one; bash /dev/null
### openssl with devices
openssl ecparam -name prime256v1 -genkey -noout -out /dev/stdout | openssl req -new -key /dev/stdin -subj /CN=a -config /dev/null -out /dev/stdout | openssl req -noout -subject
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout /dev/null -subj /CN=b 2> /dev/null | openssl x509 -in /dev/stdin -noout -subject
echo a | openssl dgst -sha256 /dev/stdin
### openssl takes its extensions from stdin
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -keyout k -subj /CN=b -out c 2> /dev/null
openssl req -new -key k -subj /CN=a -out r
echo subjectAltName=DNS:a | openssl x509 -req -in r -CA c -CAkey k -extfile /dev/stdin 2> /dev/null | openssl x509 -noout -ext subjectAltName
rm -f k c r c.srl
### a link to /dev/null is copied and archived as a link
mkdir a; ln -s /dev/null a/masked.service; cp -a a b; tar cf - a | tar xf - --transform s/a/d/; rsync -a a/ e; diff -r a b
for one in b d e; do readlink $one/m*sked.service; done; grep -r x a; rm -r a b d e
### rsync's lists from devices
mkdir a; echo x > a/f; echo y > a/g
echo f | rsync -a --exclude-from=/dev/stdin a/ b; echo f | rsync -a --files-from=/dev/stdin a c; rsync -a --exclude-from /dev/null a/ d
### logrotate without a state
echo a > a.log; printf '%s/a.log {\nrotate 1\n}\n' "$PWD" > conf
PATH=$PATH:/usr/sbin
logrotate -f -s /dev/null conf; rm conf
### patch from stdin by name
echo a > f; echo b > g; diff -u f g | patch -i /dev/stdin f
### the properties of devices
readlink -f /dev/null; ls /dev/null /dev/stdin; touch /dev/null
ln -s /dev/null gone; echo a > gone; cat gone; wc -c < gone; rm gone
### programs write to and read from a link to /dev/null
ln -s /dev/null log; echo a | tee log; echo b >> log; sort log; grep -c a log; rm log
### a full device
echo a > /dev/full; echo "code $?"
echo a | cat > /dev/full; echo "code $?"
### output to a device path arrives while the program runs
exec 3> >(read -r line; echo "$line" > seen)
{ echo first; until [ -s seen ]; do sleep 0.05; done; } | tee /dev/fd/3 > /dev/null; cat seen
### a wrapped program streams /dev/stdin
yes | timeout 20 head -2 /dev/stdin; echo a | env cp /dev/stdin f
### a descriptor that is not open
cat /dev/fd/7; echo a | tee /dev/fd/7; . /dev/fd/7; bash /dev/fd/7
### a device cannot be replaced by a file
echo a > f; mv f g; cp g /dev/null; sort -o /dev/null g; cat /dev/null; cp /dev/null g; touch -r /dev/null h
### the file type of stdin
what() { for test in e p c f s; do [ -$test /dev/stdin ] && printf %s $test; done; echo; }
echo a > f; : > g
echo a | what; what < f; what < g; what < /dev/null; what <<< a; what < <(echo a); what <&-
test -e /dev/fd/1 && echo open; test -e /dev/fd/9 || echo closed; [[ -p /proc/self/fd/1 ]] | cat
### a file or stdin
lines() { while read -r line; do echo "<$line>"; done < "${1:-/dev/stdin}"; }
echo a | lines; echo b > f; lines f; echo c | { all=$(< /dev/stdin); echo "$all"; }
### the shell's output through /proc/$$/fd
echo a > /proc/$$/fd/1; echo b >> /proc/$$/fd/2; echo c > /dev//null
