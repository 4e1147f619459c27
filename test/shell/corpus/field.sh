### a command from a variable keeps words with an equals sign
E=echo; $E a=1 b
$(which echo) a=1 c
### an alias over two lines
shopt -s expand_aliases
alias ec='echo a \
  b'
echo one
ec
unalias ec; echo two
### options of bash itself
printf '#!/bin/bash -e\necho one; false; echo two\n' > e.sh; chmod +x e.sh; ./e.sh; echo "rc $?"
printf 'echo x\n' > x.sh; bash -x x.sh
bash -s <<< 'echo fed'
bash -ec 'echo ec; false; echo no'; echo "rc $?"
bash --version | sed -n 1p | cut -c1-8
### the id of the last job
sleep 5 & W=$!; echo $((W > 1)); sleep 0.1; kill $W; echo "kill $?"
(sleep 0.2; exit 3) & wait $!; echo "wait $?"
printf 'sleep 5 &\nP=$!; sleep 0.1; kill $P\n' > j.sh; timeout 8 bash j.sh; echo "rc $? (124: hung)"
### awk on tables and lists
echo '| 127.0.0.1:2379 | 2.1 GB |' | awk -F'|' '{print $3}'
echo 'a b' | awk -v OFS=, '{print $1,$2}'
printf 'u1\nu2\n' | awk '{s = s (s ? "," : "") $1} END {print s}'
awk 'BEGIN {"echo hi" | getline x; print "got " x}'
printf 'b\na\n' | awk '{print | "sort"}'
echo 'a,b' | awk 'BEGIN {RS=","} {print NR}'
echo abcdef | awk 'length > 5'
echo 'a^b' | awk -F^ '{print $2}'
### small tools of backup scripts
printf 'a\nb\n' | paste -sd ','
echo x > f; sha256sum f > s; sha256sum -c --status s; echo $?
touch g; chmod 600 g; gzip g; stat -c %a g.gz
exec 3> out; echo three >&3; exec 3>&-; cat out
echo -n a | od -An -tx1
expr match etcd-3.5.9 '.*-\(.*\)'
set -x; echo traced; set +x
### an EXIT trap with all output piped
trap 'echo cleaned up' EXIT
exec > >(sed 's/^/log: /'); echo "goes to the log"
### creating certificates manually
openssl genrsa -out ca.key 2048
openssl req -x509 -new -nodes -key ca.key -subj "/CN=etcd-ca" -days 365 -out ca.crt
openssl genrsa -out server.key 2048
openssl req -new -key server.key -subj "/CN=etcd" -out server.csr
openssl x509 -req -in server.csr -CA ca.crt -CAkey ca.key -CAcreateserial -out server.crt -days 365
openssl verify -CAfile ca.crt server.crt
rm -f ca.* server.*
