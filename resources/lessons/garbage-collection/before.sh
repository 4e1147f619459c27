# With one copy there is nobody to elect, and a restarted controller manager need not wait for its old Lease.
sed -i 's/--leader-elect=true/--leader-elect=false/' /etc/kubernetes/manifests/kube-controller-manager.yaml
