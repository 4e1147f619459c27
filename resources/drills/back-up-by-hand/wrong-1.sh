# title: The database is a file, so a copy of that file is a backup
# fails: snapshot because /not a complete snapshot/
# costs: The copy has no digest and may contain a partly written page. etcdutl refuses to restore it, and it lacks the writes that the member had not yet committed to the file.
cp /var/lib/etcd/member/snap/db /var/backups/{{tag}}.db
etcdutl snapshot status /var/backups/{{tag}}.db -w json | jq .revision > /root/revision.txt
scp /var/backups/{{tag}}.db m2:/var/backups/
