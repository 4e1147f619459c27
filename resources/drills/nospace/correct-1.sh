# title: Compact through m2, and defragment each member offline with etcdutl
revision=$(etcdctl --endpoints={{m2.client}} get / -w fields | awk '/"Revision"/ { print $3 }')
etcdctl --endpoints={{m2.client}} compaction --physical $revision
for host in m3 m2 m1; do
  ssh $host 'systemctl stop etcd && etcdutl defrag --data-dir=/var/lib/etcd && systemctl start etcd'
  until etcdctl --endpoints=http://$host:2379 get /{{topic}}/0001 --keys-only; do sleep 0.5; done
done
etcdctl --endpoints={{m3.client}} alarm disarm
