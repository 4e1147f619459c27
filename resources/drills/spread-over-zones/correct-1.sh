# title: Five voters as 2 + 2 + 1, added without learners and under other names, with a test of the result
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add etcd-$1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: etcd-$1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
remove() { until etcdctl member remove $(etcdctl member list | grep ", $1," | cut -d, -f1); do sleep 1; done; }

for host in m6 m5 m4; do join $host; done
export ETCDCTL_ENDPOINTS={{m6.client}}
remove m1
fault zone zone-b off
until etcdctl put /test zone-b; do sleep 1; done
fault heal
until etcdctl endpoint health --cluster; do sleep 0.5; done
