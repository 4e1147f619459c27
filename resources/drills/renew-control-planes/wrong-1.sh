# title: The certificates belong to the cluster, so renewing them on one node is enough
# fails: m2 because /expired/
# costs: Only the CAs are shared. m2 and m3 still present expired certificates, and a load balancer sends them two of every three requests.
kubeadm certs renew all
crictl stop $(crictl ps --name "^(kube-|etcd)" -q)
until kubectl get --raw /readyz; do sleep 1; done
