- id: members
  name: The voting members are on m1, m2 and m3, all started
  members: {voters: 3, learners: 0, started: 3, hosts: [m1, m2, m3]}
- id: healthy
  name: All three members are healthy
  healthy: {hosts: [m1, m2, m3]}
- id: one-cluster
  name: The cluster ID is unchanged
  cluster: {hosts: [m1, m2, m3], same: true}
- id: identity
  name: The member has a new ID if it needs one, and only then
{{if cause: address, owner}}
  members: {kept: ["{{victim}}"]}
{{end if}}
{{if cause: wal, wiped, removed, not-added}}
  members: {replaced: ["{{victim}}"]}
{{end if}}
- id: log
  name: The member has not discarded its data and kept its ID
  # etcd logs this message only when it starts without a WAL
  command:
    host: "{{victim}}"
    run: |
      ids=$(journalctl -u etcd -o cat | grep -o '"starting local member","local-member-id":"[0-9a-f]*')
      test $(echo "$ids" | uniq -c | awk 'END {print $1}') = 1
  passed: the member has started without data only when its ID was new
  failed: the member has started without data twice under one ID
- id: service
  name: The service runs the member, and is configured to start it in the same way
  etcd-boots: {hosts: ["{{victim}}"]}
- id: user
  name: The member runs as the user etcd, and its data is private
  etcd-user: {hosts: ["{{victim}}"], is: etcd}
- id: others
  name: The other two members kept running
  uninterrupted: {hosts: [m1, "{{other}}"]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: ["{{victim}}"], checks: [healthy, members, user]}
