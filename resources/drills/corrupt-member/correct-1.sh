# title: Find the member by comparing serializable reads, and add it again as a learner with a new data directory
# join HOST NAME [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $2 --peer-urls=http://$(ssh $1 hostname -i):2380 $3 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $2|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}
id_of() { etcdctl member list | grep "//$1:" | cut -d, -f1; }

for host in m1 m2 m3; do echo "$host $(etcdctl --endpoints=http://$host:2379 get /bank/{{account}} --consistency=s --print-value-only)"; done > /tmp/amounts
odd=$(cut -d' ' -f2 /tmp/amounts | sort | uniq -u)
host=$(grep " $odd\$" /tmp/amounts | cut -d' ' -f1)
address=$(ssh $host hostname -i)
ssh $host "systemctl stop etcd; sed -i 's|^data-dir:.*|data-dir: /var/lib/etcd-new/|' /etc/etcd/etcd.conf.yml"
until etcdctl member remove $(id_of $address); do sleep 1; done
join $host $host --learner
until etcdctl member promote $(id_of $address); do sleep 1; done
printf %s $host > /root/answer.txt
