# title: Replacing the binary upgrades a running member
# fails: version because /runs etcd {{old}}/
# costs: The running processes keep the old version until the next reboot, which upgrades them in whatever order the hosts start, possibly all at once.
etcdctl snapshot save /root/before-upgrade.db
for host in m1 m2 m3; do ssh $host 'rm /usr/local/bin/etcd && cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd && systemctl daemon-reload'; done
etcdctl version
