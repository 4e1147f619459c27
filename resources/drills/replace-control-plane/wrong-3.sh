# title: A control-plane node needs only the cluster's CAs, and can create its other keys
# fails: cluster-health because /the API server on {{victim}} refuses a service account token/
# costs: The new API server signs and verifies tokens with a key of its own. Pods get 401 Unauthorized whenever they reach an API server with the other key.
pki=/etc/kubernetes/pki
member() { etcdctl --cacert $pki/etcd/ca.crt --cert $pki/etcd/server.crt --key $pki/etcd/server.key member "$@"; }
until member remove $(member list | awk -F, '/, {{victim}},/{print $1}'); do sleep 1; done
join=$(kubeadm token create --print-join-command)
ssh {{victim}} mkdir -p $pki/etcd
scp $pki/{ca.crt,ca.key,front-proxy-ca.crt,front-proxy-ca.key} {{victim}}:$pki/
scp $pki/etcd/ca.* {{victim}}:$pki/etcd/
kubectl delete node {{victim}}
ssh {{victim}} "kubeadm init phase certs sa; $join --control-plane"
