# title: The load balancer can be added after the first control plane is initialized
# fails: members because /1 voter/
# fails: endpoint because /admin.conf on m1 points to/
# costs: Without a control-plane endpoint, the cluster is tied to m1's address, and kubeadm refuses to join any other control-plane node.
kubeadm init --upload-certs | tee init.txt
key=$(grep -A1 'Using certificate key' init.txt | tail -1)
ssh m2 "$(kubeadm token create --print-join-command --certificate-key $key)" || true
