# title: bump by a computed amount, restore to another directory first, and restart the API server at the end
now=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
etcdutl snapshot restore /root/{{file}}.db --mark-compacted --bump-revision=$((now + 1000)) --data-dir=/var/lib/restored/ --name=m1 --initial-cluster={{cluster}} --initial-advertise-peer-urls={{m1.peer}}
systemctl stop etcd
mv /var/lib/etcd/member /root/member.before
mv /var/lib/restored/member /var/lib/etcd/
chown -R etcd:etcd /var/lib/etcd
systemctl start etcd
systemctl restart kube-apiserver
until kubectl get configmap {{kept}} 2> /dev/null; do sleep 0.5; done
