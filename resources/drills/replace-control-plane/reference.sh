etcd="etcdctl --dial-timeout 30s --command-timeout 30s --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/server.crt --key /etc/kubernetes/pki/etcd/server.key"
$etcd member remove $($etcd member list | awk -F', ' '$3 == "{{victim}}" {print $1}')
kubectl delete node {{victim}}
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
ssh {{victim}} "$(kubeadm token create --print-join-command --certificate-key $key)"
kubectl wait --for=condition=Ready node/{{victim}} --timeout=120s
