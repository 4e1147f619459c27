# Stop the API server first, because its cache would not match the restored data.
systemctl stop kube-apiserver
# Restore into a new directory, which leaves the old one for a rollback. The last three flags give the member its real name and peer URL instead of the defaults.
etcdutl snapshot restore /root/nightly.db --data-dir /var/lib/etcd-restored --name m1 --initial-cluster m1={{m1.peer}} --initial-advertise-peer-urls {{m1.peer}}
# A restore only writes files. Point the service at them in its configuration, so that the change also holds for later starts.
sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-restored|' /etc/etcd/etcd.conf.yml
# This is the moment at which etcd switches to the restored data. Wait until it is healthy.
systemctl restart etcd
until etcdctl endpoint health; do sleep 0.5; done
# Start the API server last, so that it fills its cache from the restored data.
systemctl start kube-apiserver
