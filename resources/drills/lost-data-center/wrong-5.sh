# title: Without their data, the old members cannot form a cluster
# fails: fenced because /a second cluster accepted a write/
# costs: Their configuration still says `initial-cluster-state: new`, so they bootstrap an empty cluster at the next boot. The only copies of the lost writes are gone too.
etcdctl --endpoints={{{{ahead}}.client}} snapshot save /root/dc2.db
for host in m5 m6; do scp /root/dc2.db $host:/root/; done
for host in m4 m5; do ssh $host 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.old'; done
for host in m4 m5 m6; do
  ssh $host "etcdutl snapshot restore /root/dc2.db --data-dir /var/lib/etcd --name $host --initial-cluster m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}} --initial-cluster-token dc2 --initial-advertise-peer-urls http://\$(hostname -i):2380"
done
for host in m4 m5 m6; do ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
for host in m1 m2 m3; do fault undo off:$host; ssh $host 'systemctl stop etcd; rm -r /var/lib/etcd/member'; done
