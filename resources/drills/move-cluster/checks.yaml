- id: members
  name: The members are on m4, m5 and m6
  members: {voters: 3, learners: 0, started: 3, hosts: [m4, m5, m6]}
- id: healthy
  name: All three serve
  healthy: {hosts: [m4, m5, m6]}
- id: one-cluster
  name: It is the cluster that it was
  cluster: {hosts: [m4, m5, m6], same: true}
- id: same-data
  name: All three have the same data
  same-data: {hosts: [m4, m5, m6]}
- id: stopped
  name: etcd is stopped on the old hosts
  stopped: {hosts: [m1, m2, m3], programs: [etcd]}
- id: name
  name: The data are there
  key: {key: /app/name, value: "{{word}}"}
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: outage
  name: Clients did not notice
  outage: {longest: 20s}
- id: quorum
  name: The quorum was never lost
  never: {acts: [quorum-lost, second-cluster]}
