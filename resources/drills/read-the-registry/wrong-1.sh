# title: A prefix is a directory, and the revision in the header is the key's revision
# fails: secrets because /contains "\d/
# fails: version because /last change: \d+/
# costs: The count includes another namespace whose name starts the same way, and a cleanup with that prefix would have deleted its keys too. The revision in the header belongs to the whole store, and increases with every write.
export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
etcdctl get /registry/secrets/{{ns}} --prefix --keys-only | grep -c registry > /root/answers/secrets
etcdctl get /registry/secrets/{{ns}}/{{secret}} --print-value-only | strings | grep -A1 '^password$' | tail -1 > /root/answers/password
etcdctl get /registry/services --prefix --keys-only | grep 'specs/{{ns}}/{{service}}$' > /root/answers/key
etcdctl get $(cat /root/answers/key) -w json | jq '.header.revision' > /root/answers/version
