- id: key1
  name: key1 is set in the v2 API
  command: {host: m1, run: "ETCDCTL_API=2 etcdctl get key1", prints: "{{value}}"}
  passed: key1 is "{output}"
  failed: 'key1 should be "{{value}}"; etcdctl get with ETCDCTL_API=2 gives: {output}'
- id: mistake
  name: The accident has happened
  once: true
  file: {host: m1, path: /root/.tidied}
  passed: /root/mistake.sh has deleted its keys
  failed: /root/mistake.sh has not been run yet
- id: backup
  name: The backup is a valid snapshot
  snapshot: {host: m1, file: /root/snapshot.db, revision-at-least: "@shop"}
- id: order
  name: The backup contains key1
  command: {host: m1, run: "grep -q key1 /root/snapshot.db"}
  passed: key1 was set before the backup
  failed: there is no /root/snapshot.db with key1; set the key before you take the backup
- id: restored
  name: The keys under /registry/shop/ are as they were before the accident
  keys: {prefix: /registry/shop/, same-as: "@shop", unmodified: true}
- id: stopped
  name: All three members were restored while the API server was stopped
  restored: {hosts: all, apiserver-stopped: true}
- id: healthy
  name: All three members are healthy
  healthy: {hosts: all}
- id: one-cluster
  name: The members form one cluster
  cluster: {hosts: all}
- id: apiserver
  name: The API server on m1 is running
  service: {host: m1, unit: kube-apiserver, is: active}
- id: reboot
  name: The restored etcd survives a reboot
  reboot: {hosts: all, checks: [healthy, one-cluster, restored]}
