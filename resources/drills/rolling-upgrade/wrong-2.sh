# title: Replacing the binary upgrades a running member
# fails: version because /runs etcd {{old}}/
# costs: What runs is what was started. The members go on with the old version until the next reboot, which then upgrades them in whatever order the hosts come up, perhaps all at once.
etcdctl snapshot save /root/before-upgrade.db
for host in m1 m2 m3; do ssh $host 'rm /usr/local/bin/etcd && cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd && systemctl daemon-reload'; done
etcdctl version
