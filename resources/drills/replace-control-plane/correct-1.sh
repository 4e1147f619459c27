# title: remove the member with the host's etcdctl, delete the node, and copy the CAs by hand
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/peer.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/peer.key ETCDCTL_ENDPOINTS={{m1.client}}
kubectl delete node {{victim}} --ignore-not-found
id=$(etcdctl member list | awk -F', ' '$3 == "{{victim}}" { print $1 }')
until etcdctl member remove $id; do sleep 1; done
ssh {{victim}} mkdir -p /etc/kubernetes/pki/etcd
scp /etc/kubernetes/pki/{ca.*,sa.*,front-proxy-ca.*} {{victim}}:/etc/kubernetes/pki/
scp /etc/kubernetes/pki/etcd/ca.* {{victim}}:/etc/kubernetes/pki/etcd/
ssh {{victim}} "$(kubeadm token create --print-join-command) --control-plane"
kubectl wait --for=condition=Ready node/{{victim}} --timeout=300s
