# title: A learner takes over when the voters fail
# fails: zones because /the voters are in zone-a and zone-b;/
# fails: zone-loss because /not checked/
# costs: A learner has the data, but it never votes, and its promotion needs a quorum. The two voters that remain are both needed for every write.
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
remove() { until etcdctl member remove $(etcdctl member list | grep ", $1," | cut -d, -f1); do sleep 1; done; }

join m4
join m6 --learner
remove m3
remove m2
