# The error says that a `certificate has expired`: kubectl rejects the API server's serving certificate.
kubectl get nodes
# This reads the files, so it needs no API server. `apiserver` has expired, and so has `apiserver-kubelet-client`, which `kubectl logs` depends on.
kubeadm certs check-expiration
# Each node has its own certificates, so renew them on all three. The CAs are still valid, and their keys are on every control-plane node.
for host in m1 m2 m3; do ssh $host kubeadm certs renew all; done
# The renewal includes the client certificate in `admin.conf`, but not your copy of that file.
for host in m1 m2 m3; do ssh $host cp /etc/kubernetes/admin.conf /root/.kube/config; done
# Stop the control plane's containers, and the kubelet starts them again with the new files. Wait for each node before the next, so that etcd keeps its quorum.
for host in m1 m2 m3; do
  ssh $host 'crictl stop $(crictl ps --name "^(kube-|etcd)" -q)'
  ssh $host 'until kubectl get --raw /readyz; do sleep 1; done'
done
