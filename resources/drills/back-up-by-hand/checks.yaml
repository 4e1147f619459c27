- id: snapshot
  name: A valid snapshot that contains the order is on m1
  snapshot: {host: m1, file: "/var/backups/{{tag}}.db", revision-at-least: "@order"}
- id: copy
  name: A copy of it is on m2
  snapshot: {host: m2, file: "/var/backups/{{tag}}.db", revision-at-least: "@order", copy-of: m1}
- id: revision
  name: Its revision is in /root/revision.txt
  command:
    host: m1
    run: |
      [ -f /root/revision.txt ] || { echo "m1 has no /root/revision.txt"; exit 1; }
      status=$(etcdutl snapshot status /var/backups/{{tag}}.db -w json 2> /dev/null) || { echo "there is no readable snapshot to compare it with"; exit 1; }
      written=$(echo $(cat /root/revision.txt))
      echo "/root/revision.txt contains \"$written\""
      [ "$written" = "$(echo "$status" | jq .revision)" ]
  passed: "{output}, which is the snapshot's revision"
  failed: "{output}; the file should contain only the revision that etcdutl snapshot status reports"
- id: service
  name: No member was stopped
  uninterrupted: {hosts: all}
