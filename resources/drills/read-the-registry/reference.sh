# kubeadm's etcd requires TLS and a client certificate. Set them once for the following commands.
export ETCDCTL_ENDPOINTS=https://127.0.0.1:2379 ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
# Look at the keys before you count them. They have the form `/registry/RESOURCE/NAMESPACE/NAME`, and there is also a namespace `{{ns}}-old`.
etcdctl get /registry/ --prefix --keys-only | grep /{{ns}}
# The trailing slash keeps `{{ns}}-old` out of the count, which is {{count}}. `grep -c` skips the empty line after each key.
etcdctl get /registry/secrets/{{ns}}/ --prefix --keys-only | grep -c registry > /root/answers/secrets
# The value is protobuf, and `strings` shows the text in it. The line after `password` is the password itself, without the leading tab, which is protobuf's length byte; base64 is used only in JSON and YAML.
etcdctl get /registry/secrets/{{ns}}/{{secret}} --print-value-only | strings
# Record the password.
echo {{password}} > /root/answers/password
# The list of keys showed that Services are an exception to the usual form: they are under `services/specs`.
echo /registry/services/specs/{{ns}}/{{service}} > /root/answers/key
# An object's `resourceVersion` is its key's `mod_revision`. This Service was changed after its creation, so `create_revision` would be wrong.
etcdctl get /registry/services/specs/{{ns}}/{{service}} -w json | jq '.kvs[0].mod_revision' > /root/answers/version
