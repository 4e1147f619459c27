# title: Stop each member in turn and defragment its files with etcdutl, in reverse order
offline() {
  ssh $1 'systemctl stop etcd && etcdutl defrag --data-dir /var/lib/etcd/ && systemctl start etcd'
  until etcdctl endpoint health --cluster; do sleep 0.5; done
}
for host in m3 m2 m1; do [ $host = {{leader}} ] || offline $host; done
until etcdctl --endpoints={{{{leader}}.client}} move-leader $(etcdctl member list | grep -v ', {{leader}},' | tail -1 | cut -d, -f1); do sleep 1; done
offline {{leader}}
