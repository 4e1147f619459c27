# title: Pointing kubectl at one control plane fixes the problem
# fails: through because /a request to port 6443 of m4 fails/
# costs: kubectl works for you until that control-plane node fails. All other clients still cannot reach the cluster.
cp /etc/kubernetes/admin.conf ~/.kube/config
