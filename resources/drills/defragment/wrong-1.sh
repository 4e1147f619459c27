# title: etcd must be stopped everywhere before it is defragmented
# fails: quorum because /quorum is lost/
# danger: quorum-lost
# costs: The files are small, but all writes failed until the members were running again. Defragmenting one member at a time gives the same result without downtime.
for host in m1 m2 m3; do ssh $host systemctl stop etcd; done
for host in m1 m2 m3; do ssh $host etcdutl defrag --data-dir /var/lib/etcd; done
sleep 2
for host in m1 m2 m3; do ssh $host systemctl start --no-block etcd; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
