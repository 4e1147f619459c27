for host in m1 m2 m3; do ssh $host 'sed -i s/v1.32/v1.33/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y kubeadm="1.33.1-*"'; done
kubeadm upgrade plan
kubeadm upgrade apply -y v1.33.1
for host in m2 m3; do ssh $host kubeadm upgrade node; done
for host in m1 m2 m3; do
  kubectl drain $host --ignore-daemonsets
  ssh $host 'apt-get install -y kubelet="1.33.1-*" kubectl="1.33.1-*" && systemctl daemon-reload && systemctl restart kubelet'
  kubectl uncordon $host
done
