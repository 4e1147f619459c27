# title: openssl, the old CA first in the bundle, m3 first, and the health check's certificate before any member trusts it
pki=/etc/kubernetes/pki
restart() {
  ssh $1 "old=\$(crictl ps --name '^$2\$' -q); crictl stop \$old; until crictl ps --name '^$2\$' -q | grep -qv \$old; do sleep 0.3; done
    until curl -sf http://127.0.0.1:2381/readyz && curl -skf https://localhost:6443/readyz; do sleep 0.5; done"
}
sign() {
  openssl req -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=$3 -keyout leaf.key -out leaf.csr
  printf 'extendedKeyUsage=serverAuth,clientAuth\nauthorityKeyIdentifier=none\n%s\n' "$4" > leaf.ext
  openssl x509 -req -in leaf.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 365 -extfile leaf.ext -out leaf.crt
  scp leaf.crt $1:$pki/$2.crt
  scp leaf.key $1:$pki/$2.key
}
mkdir /root/ca && cd /root/ca
openssl req -x509 -newkey rsa:2048 -nodes -days 3650 -subj /CN=etcd-ca -keyout ca.key -out ca.crt
for host in m3 m2 m1; do
  ssh $host "cat >> $pki/etcd/ca.crt" < ca.crt
  sign $host etcd/healthcheck-client kube-etcd-healthcheck-client
done
for program in kube-apiserver etcd; do for host in m3 m2 m1; do restart $host $program; done; done
for host in m3 m2 m1; do scp ca.crt ca.key $host:$pki/etcd/; done
for host in m3 m2 m1; do
  names="subjectAltName=DNS:$host,DNS:localhost,IP:$(ssh $host hostname -i),IP:127.0.0.1"
  sign $host etcd/server $host $names
  sign $host etcd/peer $host $names
  sign $host apiserver-etcd-client kube-apiserver-etcd-client
done
for program in kube-apiserver etcd; do for host in m3 m2 m1; do restart $host $program; done; done
