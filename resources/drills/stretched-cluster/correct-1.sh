# title: Edit all files first, choose a smaller margin, and restart the members in another order
usual=$(ssh m3 ping -q -i 0.5 -c 10 m2 | awk -F'[=/]' '/^rtt/ { print int($5) }')
for host in m1 m2 m3; do
  ssh $host "sed -i '1a election-timeout: 4500' /etc/etcd/etcd.conf.yml"
  ssh $host "sed -i '1a heartbeat-interval: $(( usual * 2 / 3 ))' /etc/etcd/etcd.conf.yml"
done
for host in m3 m2 m1; do
  ssh $host 'systemctl stop etcd; systemctl start etcd'
  until etcdctl --endpoints=http://$host:2379 put /tuned/$host yes; do sleep 1; done
done
