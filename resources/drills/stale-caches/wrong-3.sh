# title: Any bump will do, as long as the revision is marked as compacted
# fails: compacted because /is not compacted/
# costs: Clients have seen higher revisions than the restored one. They are not told to list again, and miss the next changes.
systemctl stop kube-apiserver etcd
mv /var/lib/etcd /var/lib/etcd.before
etcdutl snapshot restore /root/{{file}}.db --bump-revision 1 --mark-compacted --data-dir /var/lib/etcd --name m1 --initial-cluster {{cluster}} --initial-advertise-peer-urls {{m1.peer}}
chown -R etcd:etcd /var/lib/etcd
systemctl start etcd kube-apiserver
until kubectl get configmap {{kept}} 2> /dev/null; do sleep 0.5; done
# later writes take the revision past the old one, which does not help
for n in $(seq 220); do etcdctl put /other/later $n > /dev/null; done
