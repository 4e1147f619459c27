# title: A restored cluster has a new ID, so the old members can do no harm
# fails: one-cluster because /the old cluster has a quorum on m1, m2, m3/
# fails: fenced because /a second cluster accepted a write|not checked/
# danger: second-cluster
# costs: The old members need nothing from dc2. Both clusters accept writes, and their histories cannot be merged.
etcdctl --endpoints={{{{ahead}}.client}} snapshot save /root/dc2.db
for host in m5 m6; do scp /root/dc2.db $host:/root/; done
for host in m4 m5; do ssh $host 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.old'; done
for host in m4 m5 m6; do
  ssh $host "etcdutl snapshot restore /root/dc2.db --data-dir /var/lib/etcd --name $host --initial-cluster m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}} --initial-cluster-token dc2 --initial-advertise-peer-urls http://\$(hostname -i):2380"
done
for host in m4 m5 m6; do ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
fault undo zone-off:dc1
for host in m1 m2 m3; do
  until etcdctl --endpoints=$host:2379 put /orders/latest other; do sleep 0.5; done
done
while drill score | grep -q 'none dangerous'; do sleep 0.5; done
