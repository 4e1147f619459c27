# Every member measures its WAL fsyncs, and the sum (in seconds) divided by the count is their mean. On {{victim}}, it is many times as high as on the other two.
for host in m1 m2 m3; do
  echo $host
  curl -s http://$host:2379/metrics | grep -E '^etcd_disk_wal_fsync_duration_seconds_(sum|count)'
done
# Confirm it with a benchmark that writes as the WAL does, with a sync after each small write. The sync latency on {{victim}} is about {{delay}} ms, and etcd needs less than 10 ms.
ssh {{victim}} fio --rw=write --ioengine=sync --fdatasync=1 --size=23000 --bs=2300 --name=test
# Record the answer.
echo {{victim}} > /root/answer.txt
# `IS LEADER` shows why clients notice one slow disk: it is the leader's.
etcdctl endpoint status --cluster -w table
# m1 has a fast disk. A leadership transfer takes its member ID, which is the first column of the member list.
next=$(etcdctl member list | grep ', m1,' | cut -d, -f1)
# Send the request to the current leader. Afterward, the two fast members form a majority that does not wait for {{victim}}.
etcdctl --endpoints={{{{victim}}.client}} move-leader $next
