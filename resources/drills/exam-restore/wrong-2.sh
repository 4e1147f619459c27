# title: A snapshot can be restored over the existing data directory
# fails: namespace because /does not exist/
# fails: volume because /should mount \/var\/lib\/etcd-{{folder}}/
# costs: etcdutl refuses to restore into a directory that is not empty. If you delete the directory to get past the error, you delete your only rollback, while etcd is still writing to it.
etcdutl snapshot restore /opt/backup/{{file}}.db --data-dir /var/lib/etcd
kubectl get namespaces
