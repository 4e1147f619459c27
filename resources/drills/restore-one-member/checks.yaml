- id: keys
  name: The namespace's deployments are back, as they are in the snapshot
  keys: {prefix: "/registry/deployments/{{name}}/", count: {{size}}, same-as: "@snapshot", unmodified: true}
- id: folder
  name: etcd runs on the restored directory, also after its next start
  flag: {host: m1, flag: data-dir, is: /var/lib/etcd-restored, persistent: true}
- id: service
  name: etcd runs as a service
  service: {host: m1, unit: etcd, is: active}
- id: old
  name: The old directory is still there
  command: {host: m1, run: "test -f /var/lib/etcd/member/snap/db"}
  passed: /var/lib/etcd still holds a database
  failed: /var/lib/etcd/member/snap/db is gone; the old directory must stay where it was
- id: kept
  name: Every write acknowledged before the snapshot is present
  writes: {before: snapshot}
- id: stopped
  name: The API server was stopped during the restore
  restored: {hosts: [m1], apiserver-stopped: true}
- id: apiserver
  name: The API server runs
  service: {host: m1, unit: kube-apiserver, is: active}
