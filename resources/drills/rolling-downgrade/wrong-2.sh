# title: A downgrade is complete once a majority runs the old version
# fails: version because /m1 runs etcd {{new}}/
# costs: The cluster stays in a mixed state that is supported only while a downgrade is in progress.
etcdctl downgrade validate 3.5
etcdctl downgrade enable 3.5
until [ $(etcdctl endpoint status --cluster -w json | jq -r '.[].Status.storageVersion' | grep -c '^3.5') = 3 ]; do sleep 0.5; done
for host in m2 m3; do
  ssh $host 'systemctl stop etcd; cp /opt/etcd-v{{old}}/etcd /usr/local/bin/etcd; systemctl start etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
done
