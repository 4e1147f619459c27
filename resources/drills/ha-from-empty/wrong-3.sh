# title: Once the cluster works on m1, the details on the other hosts do not matter
# fails: enabled because /etcd on m2 is disabled/
# fails: data because /m3 runs with --data-dir=.var.lib.etcd-data/
# costs: After a reboot, etcd starts on m1 only and has no quorum. Backups of /var/lib/etcd miss the data of m3.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  ssh $host 'cat > /etc/etcd/etcd.conf.yml' <<EOF
name: $host
data-dir: /var/lib/etcd$([ $host = m3 ] && echo -data)
initial-cluster-token: {{token}}
initial-cluster: {{all-cluster}}
listen-peer-urls: http://$address:{{m1.peer-port}}
initial-advertise-peer-urls: http://$address:{{m1.peer-port}}
listen-client-urls: http://$address:{{m1.client-port}}
advertise-client-urls: http://$address:{{m1.client-port}}
EOF
  ssh $host 'systemctl start --no-block etcd'
done
systemctl enable etcd
until etcdctl put /{{key}} up; do sleep 0.5; done
sed -i 's|--etcd-servers=[^ ]*|--etcd-servers={{m1.client}},{{m2.client}},{{m3.client}}|' /etc/systemd/system/kube-apiserver.service
systemctl daemon-reload
systemctl restart kube-apiserver
