- id: healthy
  name: The member is healthy
  healthy: {hosts: [m1]}
- id: keys
  name: The keys are as they were before the power loss
  keys: {prefix: "/{{shop}}/", count: {{count}}, same-as: "@outage", unmodified: true}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: member
  name: The member list shows the host's peer URL
  command: {host: m1, run: "pgrep -x etcd > /dev/null && etcdctl member list | cut -d, -f4", prints: "{{m1.peer}}"}
  passed: "the peer URL is {output}"
  failed: "etcdctl member list should show only {{m1.peer}}, but gives {output}"
- id: service
  name: The service runs etcd, and is configured to start it in the same way
  etcd-boots: {hosts: [m1]}
- id: kept
  name: The damaged directory is kept unchanged
  command:
    host: m1
    run: |
      cd /root/etcd-damaged && test -s member/snap/db &&
        head -c 1048576 member/wal/*.wal member/snap/*.snap | sha256sum | cmp - /var/lib/damaged.sha256
  passed: /root/etcd-damaged has the database, and the original WAL and Raft snapshots
  failed: /root/etcd-damaged/member lacks the database, or the original WAL and Raft snapshots
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: [m1], checks: [healthy, keys, writes, member]}
