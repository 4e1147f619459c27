# title: force-new-cluster can stay in the configuration once the cluster is complete
# fails: flag because /runs with --force-new-cluster/
# costs: The next restart of m1 removes m2 and m3 from its member list again and splits the cluster.
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

echo 'force-new-cluster: true' >> /etc/etcd/etcd.conf.yml
systemctl restart etcd
join m2 m2
join m3 m3
