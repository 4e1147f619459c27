# Take the backup first. Once the upgrade is complete, you cannot go back by only reinstalling the old binary.
until etcdctl snapshot save /root/before-upgrade.db; do sleep 1; done
# Find the leader, which goes last so that leadership changes only once. It is the member whose metric `etcd_server_is_leader` is 1.
until [ -n "$leader" ]; do
  for host in m1 m2 m3; do
    if curl -s http://$host:2379/metrics | grep -q '^etcd_server_is_leader 1'; then leader=$host; fi
  done
done
# Upgrade the followers one at a time. Wait until all three members are healthy after each, because stopping a second one would lose the quorum.
for host in m1 m2 m3; do
  if [ $host = $leader ]; then continue; fi
  ssh $host 'systemctl stop etcd && cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd && systemctl start etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
done
# Choose one of them as the next leader. The first column of the member list is its ID.
next=$(etcdctl member list | grep -v ", $leader," | head -1 | cut -d, -f1)
# Transfer leadership before you stop the leader, so that writes do not wait for an election timeout.
etcdctl --endpoints=http://$leader:2379 move-leader $next
# Upgrade the former leader in the same way.
ssh $leader 'systemctl stop etcd && cp /opt/etcd-v{{new}}/etcd /usr/local/bin/etcd && systemctl start etcd'
until etcdctl endpoint health --cluster; do sleep 0.5; done
# The cluster version rises only now that every member is upgraded. Wait until the storage version of all three has followed.
until etcdctl endpoint status --cluster -w json | jq -r '.[].Status.storageVersion' | grep -c '^3.6' | grep -q 3; do sleep 0.5; done
# Every member now shows version {{new}}.
etcdctl endpoint status --cluster -w table
