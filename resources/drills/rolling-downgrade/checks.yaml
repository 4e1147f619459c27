- id: version
  name: All members run the old version, and no downgrade is in progress
  version: {hosts: all, server: "^{{old}}$", downgrade: false}
  failed: "{output}; every member should run {{old}}, which also completes the downgrade"
- id: healthy
  name: All members serve
  healthy: {hosts: all}
- id: cluster
  name: It is the same cluster
  cluster: {hosts: all, same: true}
- id: outage
  name: Clients hardly noticed
  outage: {longest: 8s}
- id: quorum
  name: The quorum was never lost
  never: {acts: [quorum-lost]}
- id: writes
  name: No acknowledged write is lost
  writes: {}
