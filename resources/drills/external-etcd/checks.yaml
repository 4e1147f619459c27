- id: members
  name: etcd has three members that vote
  members: {voters: 3, names: [m1, m2, m3]}
- id: stored
  name: Kubernetes keeps its objects there
  keys: {prefix: /registry/minions/m4, count: 1}
- id: none
  name: m4 runs no etcd
  static-pod: {host: m4, name: etcd, running: false}
- id: endpoints
  name: Its API server knows all three members
  file: {host: m4, path: /etc/kubernetes/manifests/kube-apiserver.yaml, matches: "etcd-servers=(https://[^,\\s]+,){2}https://"}
