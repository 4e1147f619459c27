# Stop the API server first, which discards its watch cache.
systemctl stop kube-apiserver
# etcd must not be running while you replace its data directory.
systemctl stop etcd
# A restore needs an empty target. Move the old data aside instead of deleting it, so that you can roll back.
mv /var/lib/etcd /var/lib/etcd.before
# `--bump-revision` puts the revision above any that a client has seen. `--mark-compacted` makes a watch from an older revision fail, so that the kubelets list again without a restart.
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted
# etcd starts with the snapshot's data, at a revision above one billion.
systemctl start etcd
# The API server fills a new cache from the restored data. Wait until it returns the ConfigMap.
systemctl start kube-apiserver
until kubectl get configmap {{kept}} 2> /dev/null; do sleep 0.5; done
