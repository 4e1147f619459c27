# Every election begins a new term. Note `RAFT TERM`, to compare it after the measurement.
etcdctl --endpoints={{endpoints}} endpoint status -w table
# Measure all three links for 12 seconds, with five pings a second, so that a brief event cannot fall between two pings. `min` is the usual round trip, and the slowest link has about {{trip}} ms. `max` is above two seconds on every link: the network stalls.
ping -q -i 0.2 -c 60 m2 > /tmp/m1-m2 &
ping -q -i 0.2 -c 60 m3 > /tmp/m1-m3 &
ssh m2 ping -q -i 0.2 -c 60 m3 > /tmp/m2-m3
wait
grep rtt /tmp/m1-m2 /tmp/m1-m3 /tmp/m2-m3
# The term has risen in the meantime.
etcdctl --endpoints={{endpoints}} endpoint status -w table
# The logs show why. During a stall, the leader hears from no follower for a whole election timeout, and steps down.
for host in m1 m2 m3; do
  ssh $host journalctl -u etcd | grep 'stepped down' | tail -1
done
# Set the heartbeat interval to the usual round trip, and the election timeout to about twice the longest. Restart one member at a time, and wait until it is healthy, so that the other two always form a majority.
for host in m1 m2 m3; do
  ssh $host 'printf "heartbeat-interval: {{trip}}\nelection-timeout: 6000\n" >> /etc/etcd/etcd.conf.yml'
  ssh $host systemctl restart etcd
  until ssh $host etcdctl endpoint health; do sleep 0.5; done
done
# From now on, this term stays the same.
etcdctl --endpoints={{endpoints}} endpoint status -w table
