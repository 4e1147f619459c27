- id: etcd-server
  name: etcd's server certificate is valid for at least a month
  certificate: {host: m1, file: /etc/kubernetes/pki/etcd/server.crt, valid-for: 30d}
- id: apiserver-etcd-client
  name: The API server's client certificate for etcd is valid for at least a month
  certificate: {host: m1, file: /etc/kubernetes/pki/apiserver-etcd-client.crt, valid-for: 30d}
- id: ready
  name: The API server reaches etcd
  apiserver: {hosts: [m1]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: namespace
  name: The control plane accepts writes again
  object: {host: m1, kind: namespace, name: "{{ns}}"}
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {}
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: [m1], checks: [ready, namespace, access-control]}
