# title: Restarting the API server after the restore is as good as stopping it before
# fails: stopped because /API server on m1 was running/
# costs: Until the restart, the API server serves its cache of the old data and writes to the restored store on that basis.
etcdutl snapshot restore /root/nightly.db --data-dir /var/lib/etcd-restored --name m1 --initial-cluster {{cluster}} --initial-advertise-peer-urls {{m1.peer}}
sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-restored|' /etc/etcd/etcd.conf.yml
systemctl restart etcd
systemctl stop kube-apiserver
systemctl start kube-apiserver
