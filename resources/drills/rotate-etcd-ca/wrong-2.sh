# title: The old CA is gone once it is no longer in ca.crt
# fails: members-refuse because /etcd on m1 accepts a certificate from the old CA/
# fails: apiservers-refuse because /the API server on m1 trusts the old CA/
# costs: etcd and the API servers read the file only at startup. The files look right, but the leaked key opens every member until its next restart.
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
  for name in etcd-server etcd-peer etcd-healthcheck-client apiserver-etcd-client; do ssh $host kubeadm certs renew $name; done
  scp /root/new/etcd/ca.crt $host:/etc/kubernetes/pki/etcd/
done
