# title: A member in every zone is enough
# fails: zone-loss because /no write was acknowledged while zone-a was powered off, which left 2 of 5/
# costs: zone-a still has three of the five voters. Without it, the two new members have no quorum.
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}

join m4
join m6
