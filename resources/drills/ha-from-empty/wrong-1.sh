# title: Each host only has to list itself, and the members find each other
# fails: one-cluster because /more than one cluster/
# fails: members because /1 voter/
# costs: You get three healthy single-member clusters, each with its own data. You notice only when a key exists on m1 but not on m2.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  cat > /tmp/conf <<EOF
name: $host
data-dir: /var/lib/etcd
listen-client-urls: http://$address:{{m1.client-port}}
advertise-client-urls: http://$address:{{m1.client-port}}
listen-peer-urls: http://$address:{{m1.peer-port}}
initial-advertise-peer-urls: http://$address:{{m1.peer-port}}
initial-cluster: $host=http://$address:{{m1.peer-port}}
initial-cluster-token: {{token}}
initial-cluster-state: new
EOF
  ssh $host mkdir -p /etc/etcd
  scp /tmp/conf $host:/etc/etcd/etcd.conf.yml
  ssh $host systemctl enable --now etcd
done
etcdctl put /{{key}} up
