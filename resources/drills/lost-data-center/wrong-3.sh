# title: Every member has every acknowledged write, so either survivor will do
# fails: saved because /acknowledged writes before the partition are lost/
# fails: order because /does not exist/
# costs: A write needs only a majority. The writes that only the other survivor had are lost, although they were in dc2.
etcdctl --endpoints={{{{behind}}.client}} snapshot save /root/dc2.db
for host in m5 m6; do scp /root/dc2.db $host:/root/; done
for host in m4 m5; do ssh $host 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.old'; done
for host in m4 m5 m6; do
  ssh $host "etcdutl snapshot restore /root/dc2.db --data-dir /var/lib/etcd --name $host --initial-cluster m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}} --initial-cluster-token dc2 --initial-advertise-peer-urls http://\$(hostname -i):2380"
done
for host in m4 m5 m6; do ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
for host in m1 m2 m3; do fault undo off:$host; ssh $host systemctl disable --now etcd; done
