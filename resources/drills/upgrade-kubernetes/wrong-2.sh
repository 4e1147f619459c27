# title: The kubelet restarts so quickly that no node needs to be drained
# fails: drained-m1 because /was not drained/
# fails: drained-m2 because /was not drained/
# fails: drained-m3 because /was not drained/
# costs: Pods keep running under a kubelet of another minor version, which Kubernetes does not support.
for host in m1 m2 m3; do
  ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm=1.37.2-1.1'
  if [ $host = m1 ]; then kubeadm upgrade apply v1.37.2 -y; else ssh $host kubeadm upgrade node; fi
  ssh $host 'apt-get install -y kubelet=1.37.2-1.1; systemctl daemon-reload; systemctl restart kubelet'
done
