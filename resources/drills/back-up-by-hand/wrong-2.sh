# title: The cluster's current revision is the snapshot's revision
# fails: revision because /should contain only the revision/
# costs: Clients keep writing, so the recorded revision claims writes that the backup does not contain.
etcdctl snapshot save /var/backups/{{tag}}.db
scp /var/backups/{{tag}}.db m2:/var/backups/
etcdctl put /backup/last {{tag}} -w json | jq .header.revision > /root/revision.txt
