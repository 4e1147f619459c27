- id: alarm
  name: No alarm is active
  alarm: {none: any}
- id: takes-writes
  name: The cluster accepts writes
  command: {host: m1, run: "etcdctl put /check/write 1"}
  passed: a test write succeeded
  failed: "a test write failed: {output}"
- id: small
  name: Every database is smaller than 5 MB
  db: {hosts: all, below: 5MB}
- id: keys
  name: The keys still have their values
  keys: {prefix: "/{{topic}}/", same-as: "@full"}
- id: quota
  name: The quota is unchanged
  flag: {host: all, flag: quota-backend-bytes, is: "8388608", persistent: true}
  passed: every member runs with a quota of 8 MiB
- id: writes
  name: No acknowledged write is lost
  writes: {}
- id: quorum
  name: The cluster never lost quorum
  never: {acts: [quorum-lost]}
