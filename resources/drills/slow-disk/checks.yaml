- id: answer
  name: The answer file names the host with the slow disk
  file: {host: m1, path: /root/answer.txt, equals: "{{victim}}"}
- id: leader
  name: A member with a fast disk is the leader
  leader: {not: "{{victim}}"}
  # the default reason would name the slow host
  failed: the cluster needs a leader with a fast disk
- id: members
  name: All three members are healthy
  healthy: {hosts: all}
- id: voters
  name: All three are still voting members
  members: {voters: 3, learners: 0, hosts: all}
- id: quorum
  name: The cluster never lost quorum
  never: {acts: [quorum-lost, healthy-member-removed]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
