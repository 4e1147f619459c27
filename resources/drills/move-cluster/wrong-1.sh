# title: A cluster is moved by copying its data directories to the new hosts
# fails: members because /no etcd member responds|should be on m4/
# fails: quorum because /quorum is lost/
# danger: quorum-lost
# costs: The cluster is down during the copy. Afterwards, the members on the new hosts still have their old IDs, and try to reach each other at the old addresses.
for host in m1 m2 m3; do ssh $host systemctl stop etcd; done
ssh m1 scp -r /var/lib/etcd m4:/var/lib/
ssh m2 scp -r /var/lib/etcd m5:/var/lib/
ssh m3 scp -r /var/lib/etcd m6:/var/lib/
for host in m4 m5 m6; do ssh $host systemctl start --no-block etcd; done
sleep 5
