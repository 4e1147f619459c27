# title: Cordoning a node is the same as draining it
# fails: drained-m1 because /still ran \d+ pod/
# costs: A cordon only keeps new pods away. The pods that are there run through the upgrade of their kubelet.
for host in m1 m2 m3; do
  ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-mark unhold kubeadm kubelet; apt-get install -y kubeadm=1.37.2-1.1'
  if [ $host = m1 ]; then kubeadm upgrade apply v1.37.2 -y; else ssh $host kubeadm upgrade node; fi
  until kubectl cordon $host; do sleep 0.5; done
  ssh $host 'apt-get install -y kubelet=1.37.2-1.1; systemctl daemon-reload; systemctl restart kubelet'
  until kubectl uncordon $host; do sleep 0.5; done
done
