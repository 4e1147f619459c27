# title: The longest election timeout is the safest
# fails: timeouts because /goes unnoticed for up to 100 s/
# costs: The needless elections end. But when the leader really fails, no write succeeds for 50 to 100 seconds.
for host in m1 m2 m3; do
  ssh $host 'printf "heartbeat-interval: {{trip}}\nelection-timeout: 50000\n" >> /etc/etcd/etcd.conf.yml'
  until ssh $host systemctl restart etcd; do sleep 1; done
done
