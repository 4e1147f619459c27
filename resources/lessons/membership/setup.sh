etcdctl put color red
# The replacement on m3 will join the running cluster.
ssh m3 "sed -i 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
