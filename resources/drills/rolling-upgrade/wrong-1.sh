# title: Upgrading all members at once is quicker and just as safe
# fails: quorum because /quorum is lost/
# danger: quorum-lost
# costs: All writes failed from the moment the second member stopped until two were running again. If the new version had rejected the configuration, the whole cluster would have stayed down.
etcdctl snapshot save /root/before-upgrade.db
for host in m1 m2 m3; do ssh $host 'systemctl stop etcd && cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd'; done
sleep 2
for host in m1 m2 m3; do ssh $host 'systemctl start --no-block etcd'; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
