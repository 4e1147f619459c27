# title: Restore a snapshot of the survivor with the higher revision, and power dc1's hosts off again after disabling etcd
revision() { etcdctl --endpoints=$1:2379 endpoint status -w json | jq '.[0].Status.header.revision'; }
newest=m4
if [ "$(revision m5)" -gt "$(revision m4)" ]; then newest=m5; fi
etcdctl --endpoints=$newest:2379 snapshot save /root/dc2.db
for host in m5 m6; do scp /root/dc2.db $host:/root/; done
for host in m4 m5; do ssh $host 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.old'; done
for host in m4 m5 m6; do
  ssh $host "etcdutl snapshot restore /root/dc2.db --data-dir /var/lib/etcd --name $host --initial-cluster m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}} --initial-cluster-token dc2 --initial-advertise-peer-urls http://\$(hostname -i):2380"
done
for host in m4 m5 m6; do ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
for host in m3 m2 m1; do
  fault undo off:$host
  ssh $host 'systemctl stop etcd; systemctl disable etcd; poweroff'
done
