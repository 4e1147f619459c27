# title: kubeadm will find the etcd by itself
# fails: none because /etcd runs on m4/
# costs: Told nothing, kubeadm starts an etcd on the control plane, with one member.
ssh m4 kubeadm init
