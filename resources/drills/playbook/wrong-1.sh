# title: A new backup right after an accident is the safe thing to do
# fails: restored because /missing .3 of 3 keys/
# costs: The new backup does not contain the deleted keys, and it overwrote the good backup, which had the same name.
./etcdctl set key1 {{value}}
ETCDCTL_API=3 etcdctl snapshot save snapshot.db
/root/mistake.sh
rm snapshot.db
ETCDCTL_API=3 etcdctl snapshot save snapshot.db
service kube-apiserver stop
ETCDCTL_API=3 etcdctl snapshot restore snapshot.db --name m1 --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 --initial-cluster-token etcd-cluster-1 --initial-advertise-peer-urls http://host1:2380
service etcd restart
service kube-apiserver start
