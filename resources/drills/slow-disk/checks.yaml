- id: answer
  name: The host with the slow disk is named
  file: {host: m1, path: /root/answer.txt, equals: "{{victim}}"}
- id: leader
  name: Another member leads
  leader: {not: "{{victim}}"}
- id: members
  name: All three serve
  healthy: {hosts: all}
- id: voters
  name: All three are still voting members
  members: {voters: 3, learners: 0, hosts: all}
- id: quorum
  name: The quorum was never lost
  never: {acts: [quorum-lost, healthy-member-removed]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
