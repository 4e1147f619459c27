# title: Adding a voter directly gives the same result as promoting a learner
# fails: learner because /not been a learner/
# costs: The quorum rises to three before the new member has any data. One more failure or a typo in its URL then stops the cluster.
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

join m4 m4
etcdctl put /app/read-by-m4 {{word}}
ssh m4 etcdctl get /app/read-by-m4
