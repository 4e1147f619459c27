# title: Editing the unit and reloading systemd changes a running service
# fails: apiserver because /runs with --etcd-servers=[^,]*; list all three/
# costs: The API server keeps its single endpoint until it is restarted, so it goes down with etcd on m1.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  ssh $host 'cat > /etc/etcd/etcd.conf.yml' <<EOF
name: $host
data-dir: /var/lib/etcd
initial-cluster-token: {{token}}
initial-cluster: {{all-cluster}}
listen-peer-urls: http://$address:{{m1.peer-port}}
initial-advertise-peer-urls: http://$address:{{m1.peer-port}}
listen-client-urls: http://$address:{{m1.client-port}}
advertise-client-urls: http://$address:{{m1.client-port}}
EOF
  ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'
done
until etcdctl put /{{key}} up; do sleep 0.5; done
systemctl start kube-apiserver
sed -i 's|--etcd-servers=[^ ]*|--etcd-servers={{m1.client}},{{m2.client}},{{m3.client}}|' /etc/systemd/system/kube-apiserver.service
systemctl daemon-reload
