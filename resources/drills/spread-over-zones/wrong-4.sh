# title: A member that runs now will also run after a power failure
# fails: zone-loss because /after zone-b was powered on again, .*not enabled: etcd.service on m4/
# costs: The cluster survives the first outage, but that zone's member does not come back. The next outage of any other zone stops all writes.
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl start etcd
}
remove() { until etcdctl member remove $(etcdctl member list | grep ", $1," | cut -d, -f1); do sleep 1; done; }

join m4
join m6
remove m3
remove m2
