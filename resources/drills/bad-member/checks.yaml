- id: members
  name: Three voters, all started
  members: {voters: 3, learners: 0, started: 3, hosts: [m1, m2, m3], peer-port: {{m3.peer-port}}}
- id: healthy
  name: All three serve
  healthy: {hosts: all}
- id: one-cluster
  name: It is still the old cluster
  cluster: {hosts: all, same: true}
- id: quorum
  name: The quorum was never lost
  never: {acts: [quorum-lost, second-cluster]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
