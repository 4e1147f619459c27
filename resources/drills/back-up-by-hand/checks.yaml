- id: snapshot
  name: A sound snapshot is on m1, with the order in it
  snapshot: {host: m1, file: "/var/backups/{{tag}}.db", revision-at-least: "@order"}
- id: copy
  name: A sound copy is on m2
  snapshot: {host: m2, file: "/var/backups/{{tag}}.db", revision-at-least: "@order"}
- id: revision
  name: Its revision is in the file
  command: {host: m1, run: 'test -s /root/revision.txt && test "$(cat /root/revision.txt)" = "$(etcdutl snapshot status /var/backups/{{tag}}.db -w json | jq .revision)"'}
- id: service
  name: Nobody waited
  outage: {longest: 15s}
