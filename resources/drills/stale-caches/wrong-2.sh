# title: Restarting the API server clears every stale cache
# fails: ahead because /clients have already seen/
# fails: compacted because /is not compacted/
# costs: The API server is right now, and four hundred kubelets still wait for a revision that the store has not reached. A new endpoint, a changed Secret, a pod that is to end: they hear of nothing until it has.
systemctl stop kube-apiserver
systemctl stop etcd
mv /var/lib/etcd /var/lib/etcd.before
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd
systemctl start etcd
systemctl start kube-apiserver
until kubectl get configmap {{kept}} 2> /dev/null; do sleep 0.5; done
