# title: Restarting the API server clears every stale cache
# fails: ahead because /clients have already seen/
# fails: compacted because /is not compacted/
# costs: The API server's cache is correct, but 400 kubelets still wait for a revision that etcd has not reached. Until it does, they miss every new endpoint, changed Secret and deleted pod.
systemctl stop kube-apiserver
systemctl stop etcd
mv /var/lib/etcd /var/lib/etcd.before
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd
systemctl start etcd
systemctl start kube-apiserver
until kubectl get configmap {{kept}} 2> /dev/null; do sleep 0.5; done
