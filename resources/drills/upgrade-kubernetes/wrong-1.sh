# title: If kubectl get nodes shows v1.37.2, the upgrade is complete
# fails: apiservers because /m1 v1\.36/
# fails: etcd because /3\.6/
# costs: The packages upgrade the kubelet, but not the control plane. The kubelet is now newer than its API server, which Kubernetes does not support.
for host in m1 m2 m3; do ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y kubeadm="1.37.2-*" kubelet="1.37.2-*" && systemctl restart kubelet'; done
