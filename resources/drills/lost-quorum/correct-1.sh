# title: Restore all three members from the survivor's database file, without --force-new-cluster
systemctl stop etcd
cp /var/lib/etcd/member/snap/db /tmp/survivor.db
mv /var/lib/etcd /var/lib/etcd.old
for host in m2 m3; do scp /tmp/survivor.db $host:/tmp/; done
for host in m1 m2 m3; do
  ssh $host "etcdutl snapshot restore /tmp/survivor.db --skip-hash-check --data-dir /var/lib/etcd --name $host --initial-cluster {{cluster}} --initial-cluster-token recovered --initial-advertise-peer-urls http://\$(hostname -i):2380"
done
for host in m1 m2 m3; do ssh $host systemctl start --no-block etcd; done
until etcdctl endpoint health --cluster; do sleep 0.5; done
