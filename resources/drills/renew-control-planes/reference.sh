for host in m1 m2 m3; do
  ssh $host 'kubeadm certs renew all && cp /etc/kubernetes/admin.conf ~/.kube/config && crictl stop $(crictl ps --name "^(kube-|etcd)" -q)'
  ssh $host 'until kubectl get --raw /readyz; do sleep 1; done'
done
