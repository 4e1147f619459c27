# title: Grow to six members with other names, transfer leadership, then remove the old three in reverse order
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

for n in 6 5 4; do
  join m$n new-$n --learner
  until etcdctl member promote $(id_of $(ssh m$n hostname -i)); do sleep 0.5; done
done
until etcdctl --endpoints={{m1.client}},{{m2.client}},{{m3.client}},{{m4.client}},{{m5.client}},{{m6.client}} move-leader $(id_of {{m5.address}}); do sleep 1; done
export ETCDCTL_ENDPOINTS={{m5.client}}
for host in m3 m2 m1; do
  until etcdctl member remove $(id_of $(ssh $host hostname -i)); do sleep 1; done
  ssh $host systemctl disable --now etcd
done
