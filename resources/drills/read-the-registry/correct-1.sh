# title: environment variables, auger and jq, and answers without a final newline
export ETCDCTL_ENDPOINTS={{m1.client}} ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
export ETCDCTL_CERT=/etc/kubernetes/pki/etcd/healthcheck-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/healthcheck-client.key
cd /root/answers
key=$(etcdctl get / --prefix --keys-only | grep '^/registry/services/specs/{{ns}}/')
printf %s $key > key
etcdctl get $key -w json | jq -j '.kvs[0].mod_revision' > version
etcdctl get /registry/secrets/{{ns}}/{{secret}} -w json | jq -r '.kvs[0].value' | base64 -d | auger decode -o json | jq -r .data.password | base64 -d > password
etcdctl get /registry/secrets/{{ns}}/ --prefix -w json | jq -j .count > secrets
