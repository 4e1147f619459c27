# title: The revision can be raised after the API server has started
# fails: cluster-health because /accepts a watch from revision \d+/
# costs: etcd refuses the old revision, but the kubelets watch the API server. Its cache began below that revision, so they resume without an error and keep their outdated objects.
revision() { etcdctl endpoint status -w json | jq '.[0].Status.header.revision'; }
seen=$(revision)
systemctl stop kube-apiserver etcd
mv /var/lib/etcd /var/lib/etcd.old
etcdutl snapshot restore /root/{{file}}.db --data-dir /var/lib/etcd --name m1 --initial-cluster m1={{m1.peer}} --initial-advertise-peer-urls {{m1.peer}}
systemctl start etcd kube-apiserver
until kubectl get configmap {{kept}}; do sleep 0.5; done
for n in $(seq $(revision) $seen); do etcdctl put /bump $n > /dev/null; done
etcdctl del /bump
etcdctl compact $(revision)
