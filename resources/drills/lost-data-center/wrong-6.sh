# title: A firewall rule keeps the old members apart
# fails: fenced because /a second cluster accepted a write/
# costs: A rule that was only typed is gone after the next boot. The old members then find each other, and elect a leader.
# join HOST [--learner]: adds a member and starts it. The cluster refuses changes until its members have been connected for five seconds.
join() {
  until etcdctl member add $1 --peer-urls=http://$(ssh $1 hostname -i):2380 $2 > /tmp/added; do sleep 1; done
  cluster=$(grep '^ETCD_INITIAL_CLUSTER=' /tmp/added | cut -d'"' -f2)
  ssh $1 "sed -i -e 's|^name:.*|name: $1|' -e 's|^initial-cluster:.*|initial-cluster: $cluster|' -e 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
  ssh $1 systemctl enable --now etcd
}

ssh {{behind}} 'systemctl stop etcd; mv /var/lib/etcd/member /root/'
ssh {{ahead}} "echo 'force-new-cluster: true' >> /etc/etcd/etcd.conf.yml; systemctl restart etcd"
ssh {{ahead}} "sed -i '/^force-new-cluster/d' /etc/etcd/etcd.conf.yml"
export ETCDCTL_ENDPOINTS={{{{ahead}}.client}}
join {{behind}}
join m6
for host in m1 m2 m3; do fault undo off:$host; ssh $host 'systemctl stop etcd; iptables -A INPUT -p tcp --dport 2380 -j DROP'; done
