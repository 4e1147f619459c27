# The member streams a consistent copy of its database while clients keep writing, so nothing has to be stopped.
etcdctl snapshot save /var/backups/{{tag}}.db
# Read the revision from the file. The cluster's own revision has already moved on.
etcdutl snapshot status /var/backups/{{tag}}.db -w json | jq .revision > /root/revision.txt
# A backup that exists only on m1 would be lost together with m1.
scp /var/backups/{{tag}}.db m2:/var/backups/
