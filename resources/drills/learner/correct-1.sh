# title: Give the member another name, write the key first, and promote the learner as soon as etcd allows it
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

etcdctl put /app/read-by-m4 {{word}}
join m4 etcd-4 --learner
id=$(id_of {{m4.address}})
until etcdctl --endpoints={{m2.client}} member promote $id; do sleep 0.1; done
ssh m4 etcdctl get /app/read-by-m4
