# title: All certificates of etcd's CA are in the directory etcd
# fails: certificates because /apiserver-etcd-client.crt on m1 is signed with the old key/
# fails: ready because /on m1/
# costs: The API server's client certificate is one directory higher. Each member that drops the old CA locks out the API server on its node, and the last one takes the Kubernetes API down.
restart() {
  ssh $1 'cd /etc/kubernetes
    mv manifests/kube-apiserver.yaml manifests/etcd.yaml .
    while crictl ps --name "^(etcd|kube-apiserver)$" -q | grep -q .; do sleep 0.5; done
    mv kube-apiserver.yaml etcd.yaml manifests/
    until curl -skf https://localhost:6443/readyz; do sleep 0.5; done'
}
kubeadm init phase certs etcd-ca --cert-dir /root/new
cat /root/new/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.crt > /root/bundle.crt
for host in m1 m2 m3; do
  scp /root/bundle.crt $host:/etc/kubernetes/pki/etcd/ca.crt
  scp /root/new/etcd/ca.key $host:/etc/kubernetes/pki/etcd/
  restart $host
done
for host in m1 m2 m3; do
  for name in etcd-server etcd-peer etcd-healthcheck-client; do ssh $host kubeadm certs renew $name; done
  scp /root/new/etcd/ca.crt $host:/etc/kubernetes/pki/etcd/
done
crictl stop $(crictl ps --name "^etcd$" -q)
until curl -sf http://127.0.0.1:2381/readyz; do sleep 0.5; done
