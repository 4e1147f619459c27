# title: kubeadm will find the etcd by itself
# fails: none because /etcd is running on m4/
# fails: endpoints because /leaves out m1, m2 and m3/
# costs: Told nothing, kubeadm starts an etcd on the control plane, with one member.
ssh m4 kubeadm init
