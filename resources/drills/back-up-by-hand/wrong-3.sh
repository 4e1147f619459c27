# title: A member must be stopped for a snapshot to be consistent
# fails: service because /etcd on m3 was stopped/
# costs: A snapshot is consistent even while clients write. Stopping a member only leaves the cluster unable to tolerate another failure.
ssh m3 systemctl stop etcd
etcdctl snapshot save /var/backups/{{tag}}.db
ssh m3 systemctl start etcd
etcdutl snapshot status /var/backups/{{tag}}.db -w json | jq .revision > /root/revision.txt
scp /var/backups/{{tag}}.db m2:/var/backups/
