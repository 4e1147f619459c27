- id: learner
  name: m4 joined as a learner
  once: true
  members: {voters: 3, learners: 1, hosts: all}
  passed: m4 was added as a learner
  failed: "m4 has not been a learner so far; add it with member add --learner"
- id: members
  name: The cluster has four voting members, all started
  members: {voters: 4, learners: 0, started: 4, hosts: all, promoted: [m4]}
- id: healthy
  name: All four members are healthy
  healthy: {hosts: all}
- id: read
  name: The key can be read from m4
  command: {host: m4, run: "etcdctl --endpoints={{m4.client}} get --print-value-only /app/read-by-m4", prints: "{{word}}"}
  passed: m4 returns "{output}" for /app/read-by-m4
  failed: 'm4 should return "{{word}}" for /app/read-by-m4; etcdctl get there gives: {output}'
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: quorum
  name: The cluster never lost quorum, and no second cluster was started
  never: {acts: [quorum-lost, second-cluster]}
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: all, checks: [healthy, members, writes]}
