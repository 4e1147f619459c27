# title: Take a backup first, and point the unit at the old binary with a drop-in, in reverse order
etcdctl snapshot save /root/before-downgrade.db
etcdctl downgrade validate 3.5
etcdctl downgrade enable 3.5
until [ $(etcdctl endpoint status --cluster -w json | jq -r '.[].Status.storageVersion' | grep -c '^3.5') = 3 ]; do sleep 0.5; done
for host in m3 m2 m1; do
  ssh $host 'mkdir -p /etc/systemd/system/etcd.service.d
  printf "[Service]\nExecStart=\nExecStart=/opt/etcd-v{{old}}/etcd --config-file /etc/etcd/etcd.conf.yml\n" > /etc/systemd/system/etcd.service.d/version.conf
  systemctl daemon-reload
  systemctl restart etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
done
