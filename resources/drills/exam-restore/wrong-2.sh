# title: A snapshot can be restored over the existing data directory
# fails: namespace because /does not exist/
# fails: volume because /should mount \/var\/lib\/etcd-{{folder}}/
# costs: A restore does not write into a folder that has a member in it, and says so. Whoever deletes the folder to get on deletes the way back, under an etcd that still writes to it.
etcdutl snapshot restore /opt/backup/{{file}}.db --data-dir /var/lib/etcd
kubectl get namespaces
