# title: etcd can be left out of the upgrade on some nodes
# fails: etcd because /3\.6/
# costs: The members run different minor versions, which etcd intends only for the time of a rolling upgrade. The cluster version stays 3.6.
for host in m1 m2 m3; do ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y kubeadm="1.37.2-*"'; done
kubeadm upgrade apply -y v1.37.2
for host in m2 m3; do ssh $host kubeadm upgrade node --etcd-upgrade=false; done
