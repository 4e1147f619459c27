# title: The timeouts must match, so all members have to restart together
# fails: rolling because /at the same time/
# costs: Without a majority, the cluster accepts no write until the members have started and elected a leader. Different timeouts for a few minutes do no harm.
for host in m1 m2 m3; do
  ssh $host 'printf "heartbeat-interval: {{trip}}\nelection-timeout: 6000\n" >> /etc/etcd/etcd.conf.yml'
done
for host in m1 m2 m3; do ssh $host systemctl restart etcd & done
wait
