# title: Once etcd runs on the restored directory, the configuration can be put back
# fails: folder because /after its next start/
# costs: The next start of etcd returns to the old data, and everything written since the restore disappears.
systemctl stop kube-apiserver
etcdutl snapshot restore /root/nightly.db --data-dir /var/lib/etcd-restored --name m1 --initial-cluster {{cluster}} --initial-advertise-peer-urls {{m1.peer}}
cp /etc/etcd/etcd.conf.yml /tmp/etcd.conf.yml
sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-restored|' /etc/etcd/etcd.conf.yml
systemctl restart etcd
cp /tmp/etcd.conf.yml /etc/etcd/etcd.conf.yml
systemctl start kube-apiserver
