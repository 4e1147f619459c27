# title: kubeadm discovers the external etcd automatically
# fails: none because /etcd is running on m4/
# fails: endpoints because /leaves out m1, m2 and m3/
# costs: Without etcd.external in its configuration, kubeadm starts a single-member etcd on the control-plane node.
ssh m4 kubeadm init
