# title: Add the replacement under another name, as a learner first
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }
until etcdctl member remove $(id_of {{{{dead}}.address}}); do sleep 1; done
join m4 replacement --learner
until etcdctl member promote $(id_of {{m4.address}}); do sleep 0.5; done
