# title: Raising the quota on some members as a precaution does no harm
# fails: quota because /m2 runs with --quota-backend-bytes=16777216/
# costs: Members with different quotas raise the alarm at different sizes, and the growth that caused it stays unnoticed for longer.
revision=$(etcdctl get / -w json | jq .header.revision)
etcdctl compact --physical $revision
etcdctl defrag --cluster
etcdctl alarm disarm
for host in m2 m3; do
  ssh $host "sed -i 's/^quota-backend-bytes:.*/quota-backend-bytes: 16777216/' /etc/etcd/etcd.conf.yml; systemctl restart etcd"
done
