# title: Take the backup on m2, and point the unit at the new binary with a drop-in, in reverse order
ssh m2 etcdctl snapshot save /tmp/backup.db
scp m2:/tmp/backup.db /root/before-upgrade.db
for host in m3 m2 m1; do
  ssh $host 'mkdir -p /etc/systemd/system/etcd.service.d
  printf "[Service]\nExecStart=\nExecStart=/opt/etcd-v{{new}}/etcd --config-file /etc/etcd/etcd.conf.yml\n" > /etc/systemd/system/etcd.service.d/version.conf
  systemctl daemon-reload
  systemctl restart etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
done
