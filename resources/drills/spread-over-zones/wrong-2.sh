# title: Half of the voters can keep the cluster running
# fails: zone-loss because /no write was acknowledged while zone-a was powered off, which left 2 of 4/
# costs: Four voters need three for a quorum. With two of them in one zone, the loss of that zone stops all writes.
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
remove() { until etcdctl member remove $(etcdctl member list | grep ", $1," | cut -d, -f1); do sleep 1; done; }

join m4
join m6
remove m3
ssh m3 systemctl disable --now etcd
