# title: Once etcd is restored, the whole cluster is
# fails: cache because /{{ghost}}-1/
# fails: ahead because /clients have already seen/
# fails: compacted because /is not compacted/
# costs: A get by name reads from etcd and is correct. Lists, controllers and kubelets are served from the watch cache, which waits for a revision that etcd may not reach for hours. They miss every change until then, and never get those changes later.
systemctl stop etcd
mv /var/lib/etcd /var/lib/etcd.before
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd
systemctl start etcd
until etcdctl endpoint health; do sleep 0.5; done
kubectl get configmaps
