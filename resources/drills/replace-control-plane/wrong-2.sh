# title: A node that has joined and has the control-plane label is a control plane
# fails: members because /2 voters/
# fails: apiservers because /no API server is running on {{victim}}/
# costs: The node list looks right, but etcd has two members, and the next failure stops the cluster.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/peer.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/peer.key ETCDCTL_ENDPOINTS={{m1.client}}
kubectl delete node {{victim}} --ignore-not-found
id=$(etcdctl member list | awk -F', ' '$3 == "{{victim}}" { print $1 }')
until etcdctl member remove $id; do sleep 1; done
ssh {{victim}} "$(kubeadm token create --print-join-command)"
until kubectl label node {{victim}} node-role.kubernetes.io/control-plane=; do sleep 0.5; done
