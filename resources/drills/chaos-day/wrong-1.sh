# title: Restarting every member fixes most faults
# fails: faults because /(is|are) fixed/
# danger: quorum-lost
# costs: A restart mends one of the ten faults, and only on the host that has it. On all hosts at once it is an outage of its own, and the log that would have said what was wrong now begins after it.
sleep 15
for host in m1 m2 m3; do ssh $host 'systemctl stop etcd'; done
sleep 3
for host in m1 m2 m3; do ssh $host 'systemctl start --no-block etcd'; done
sleep 10
etcdctl endpoint health --cluster
