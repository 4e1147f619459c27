# title: The certificates belong to the cluster, so renewing them on one node is enough
# fails: m2 because /expired/
# costs: Only the authorities are shared. m2 and m3 go on showing what has ended, and a load balancer sends two requests in three there.
kubeadm certs renew all
crictl stop $(crictl ps --name "^(kube-|etcd)" -q)
until kubectl get --raw /readyz; do sleep 1; done
