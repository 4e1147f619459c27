# title: Replacing the CA and the certificates on one node at a time is a rolling change
# fails: quorum because /had no quorum: etcd on m1 and m2/
# costs: The first member cannot rejoin, because it and the others do not trust each other. Stopping the second member then takes the quorum away.
restart() {
  ssh $1 'cd /etc/kubernetes
    mv manifests/kube-apiserver.yaml manifests/etcd.yaml .
    while crictl ps --name "^(etcd|kube-apiserver)$" -q | grep -q .; do sleep 0.5; done
    mv kube-apiserver.yaml etcd.yaml manifests/
    until crictl ps --name "^etcd$" -q | grep -q .; do sleep 0.5; done'
}
kubeadm init phase certs etcd-ca --cert-dir /root/new
for host in m1 m2 m3; do
  scp /root/new/etcd/ca.crt /root/new/etcd/ca.key $host:/etc/kubernetes/pki/etcd/
  for name in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do ssh $host kubeadm certs renew $name; done
  restart $host
done
