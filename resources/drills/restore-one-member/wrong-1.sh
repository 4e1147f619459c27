# title: After a restore, restarting etcd is enough
# fails: keys because /0 keys under/
# fails: folder because /--data-dir=.var.lib.etcd; it should be/
# costs: The snapshot was restored into default.etcd, which no service uses. etcd was interrupted for nothing and still serves the store without the namespace.
systemctl stop kube-apiserver
etcdutl snapshot restore /root/nightly.db
systemctl restart etcd
systemctl start kube-apiserver
