# title: Stopping the last old member is as good as removing it
# fails: members because /there should be 3 voters/
# costs: The cluster has four voters and needs three of them, so it survives no further failure.
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

for host in m4 m5 m6; do join $host $host; done
export ETCDCTL_ENDPOINTS={{m5.client}}
for host in m3 m2; do
  until etcdctl member remove $(id_of $(ssh $host hostname -i)); do sleep 1; done
done
for host in m1 m2 m3; do ssh $host systemctl disable --now etcd; done
