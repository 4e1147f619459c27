# title: Environment variables override the configuration file
# fails: timeouts because /election timeout of 1000 ms does not exceed/
# fails: stable because /an election in each of 3 periods/
# costs: With --config-file, etcd ignores its environment variables and its other flags. The members still have the default timeouts, and keep electing.
for host in m1 m2 m3; do
  ssh $host 'mkdir -p /etc/systemd/system/etcd.service.d
    printf "[Service]\nEnvironment=ETCD_HEARTBEAT_INTERVAL={{trip}} ETCD_ELECTION_TIMEOUT=6000\n" > /etc/systemd/system/etcd.service.d/timeouts.conf
    systemctl daemon-reload
    systemctl restart etcd'
  until ssh $host etcdctl endpoint health; do sleep 0.5; done
done
