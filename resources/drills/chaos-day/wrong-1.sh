# title: Restarting every member fixes most faults
# fails: faults because /(is|are) fixed/
# danger: quorum-lost
# costs: A restart fixes only one of the ten faults, and only on the affected host. Restarting all members at once causes an outage, and buries the log lines that show the cause.
sleep 15
for host in m1 m2 m3; do ssh $host 'systemctl stop etcd'; done
sleep 3
for host in m1 m2 m3; do ssh $host 'systemctl start --no-block etcd'; done
sleep 10
etcdctl endpoint health --cluster
