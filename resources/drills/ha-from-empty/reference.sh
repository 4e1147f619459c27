# Give each host its own name and URLs, and the same `initial-cluster` and token. Start etcd with `--no-block`, because the first member is not ready until a second one runs.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  cat > /tmp/conf <<EOF
name: $host
data-dir: /var/lib/etcd
listen-client-urls: http://$address:{{m1.client-port}}
advertise-client-urls: http://$address:{{m1.client-port}}
listen-peer-urls: http://$address:{{m1.peer-port}}
initial-advertise-peer-urls: http://$address:{{m1.peer-port}}
initial-cluster: {{all-cluster}}
initial-cluster-token: {{token}}
initial-cluster-state: new
EOF
  ssh $host mkdir -p /etc/etcd
  scp /tmp/conf $host:/etc/etcd/etcd.conf.yml
  ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'
done
# `--cluster` takes the endpoints from the member list, so three healthy lines prove that the hosts formed one cluster.
until etcdctl endpoint health --cluster; do sleep 0.5; done
# With all three endpoints, the API server keeps working when one member fails.
sed -i 's|--etcd-servers=[^ ]*|--etcd-servers={{m1.client}},{{m2.client}},{{m3.client}}|' /etc/systemd/system/kube-apiserver.service
# systemd uses the old definition of the unit until it reloads its files.
systemctl daemon-reload
# Have the API server start at boot, like etcd.
systemctl enable kube-apiserver
# The API server reads its flags only at startup.
systemctl restart kube-apiserver
# A successful write shows that the cluster has a leader and a quorum.
until etcdctl put /{{key}} up; do sleep 1; done
