systemctl start kube-apiserver
for n in $(seq {{size}}); do drill retry etcdctl put /registry/deployments/{{name}}/web-$n "replicas: $n" > /dev/null; done
drill writes 10
drill mark snapshot /registry/deployments/{{name}}/
drill retry etcdctl snapshot save /root/nightly.db > /dev/null
drill writes 5
drill retry etcdctl del --prefix /registry/deployments/{{name}}/ > /dev/null
# etcd only appends to its WAL, so the first bytes identify this data directory.
head -c 1024 /var/lib/etcd/member/wal/0000000000000000-*.wal | sha256sum > /var/lib/original-wal.sha256
