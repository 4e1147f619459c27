- id: serves
  name: The API server is ready
  apiserver: {hosts: [m1]}
- id: audit
  name: It still has its audit log
  apiserver: {hosts: [m1], flag: audit-log-path, matches: .}
- id: pod
  name: It runs as a static pod
  static-pod: {host: m1, name: kube-apiserver}
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {}
