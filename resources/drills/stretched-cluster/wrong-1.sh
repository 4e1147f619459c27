# title: Tuning a majority of the members is enough
# fails: timeouts because /the members differ/
# costs: m3 still loses its leader during each stall. Whenever it becomes the leader, it steps down in the next stall.
for host in m1 m2; do
  ssh $host 'printf "heartbeat-interval: {{trip}}\nelection-timeout: 6000\n" >> /etc/etcd/etcd.conf.yml'
  ssh $host systemctl restart etcd
  until ssh $host etcdctl endpoint health; do sleep 0.5; done
done
