- id: healthy
  name: All three members serve
  healthy: {hosts: all}
- id: members
  name: etcd has three members that vote, and no other
  members: {voters: 3, learners: 0}
- id: scheduler
  name: "{{victim}} runs a scheduler again"
  static-pod: {host: "{{victim}}", name: kube-scheduler}
- id: nodes
  name: Three control planes are ready
  command: {host: m1, run: "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers -l node-role.kubernetes.io/control-plane | grep -c ' Ready '", prints: "3"}
- id: kept
  name: No acknowledged write was lost
  writes: {lost-at-most: 0}
