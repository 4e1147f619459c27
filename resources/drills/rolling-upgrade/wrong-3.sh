# title: The backup can just as well be taken after the upgrade
# fails: backup because /has the storage version 3.6/
# costs: You cannot roll back with a snapshot in the new storage format, because the old version cannot start from it.
for host in m1 m2 m3; do
  ssh $host 'systemctl stop etcd; cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd; systemctl start etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
done
until [ $(etcdctl endpoint status --cluster -w json | jq -r '.[].Status.storageVersion' | grep -c '^3.6') = 3 ]; do sleep 0.5; done
etcdctl snapshot save /root/before-upgrade.db
