- id: members
  name: etcd has three members that vote
  members: {voters: 3, learners: 0}
- id: nodes
  name: Three control planes are ready
  command: {host: m1, run: "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers -l node-role.kubernetes.io/control-plane | grep -c ' Ready '", prints: "3"}
- id: endpoint
  name: The kubelet of m3 goes through the load balancer
  file: {host: m3, path: /etc/kubernetes/kubelet.conf, contains: "server: https://{{m4.address}}:6443"}
- id: balancer
  name: The load balancer starts with its host
  service: {host: m4, unit: haproxy, is: active, enabled: true}
