# title: Restore every member with etcdutl into a new data directory, with a new cluster token
ETCDCTL_API=2 etcdctl set key1 {{value}}
ETCDCTL_API=2 etcdctl get key1
etcdctl --endpoints={{m2.client}} snapshot save /root/snapshot.db
sh /root/mistake.sh
systemctl stop kube-apiserver
for host in m2 m3; do scp /root/snapshot.db $host:/root/; done
for host in m1 m2 m3; do ssh $host systemctl stop etcd; done
for host in m1 m2 m3; do
  ssh $host "etcdutl snapshot restore /root/snapshot.db --data-dir /var/lib/etcd-from-backup/ --name $host --initial-cluster {{cluster}} --initial-cluster-token restored --initial-advertise-peer-urls http://\$(hostname -i):2380"
  ssh $host "sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-from-backup/|' /etc/etcd/etcd.conf.yml; systemctl start --no-block etcd"
done
until etcdctl endpoint health --cluster; do sleep 0.5; done
systemctl start kube-apiserver
