# title: Once etcd is restored, the whole cluster is
# fails: cache because /{{ghost}}-1/
# fails: ahead because /clients have already seen/
# fails: compacted because /is not compacted/
# costs: A get by name reads etcd and is correct. Lists, controllers and kubelets are served from the cache, which waits for revisions that come only in some hours: what is changed until then, they never learn.
systemctl stop etcd
mv /var/lib/etcd /var/lib/etcd.before
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd
systemctl start etcd
until etcdctl endpoint health; do sleep 0.5; done
kubectl get configmaps
