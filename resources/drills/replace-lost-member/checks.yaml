- id: members
  name: The voting members are on m1, {{other}} and m4
  members: {voters: 3, learners: 0, started: 3, hosts: [m1, "{{other}}", m4]}
- id: healthy
  name: All three members are healthy
  healthy: {hosts: [m1, "{{other}}", m4]}
- id: one-cluster
  name: The cluster ID is unchanged
  cluster: {hosts: [m1, "{{other}}", m4], same: true}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: quorum
  name: The cluster never lost quorum
  never: {acts: [quorum-lost, second-cluster]}
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: all, checks: [healthy, members, one-cluster, writes]}
