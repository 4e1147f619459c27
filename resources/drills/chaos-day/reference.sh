# The faults depend on the seed, so this solution is a runbook: shell functions for each diagnosis and repair, and a loop that applies them. All hosts keep their configuration in this file.
conf=/etc/etcd/etcd.conf.yml
# `address HOST` prints the IP address that the host's URLs use.
address() { ssh $1 hostname -i; }
# `on HOST ...` sends an etcdctl command to one member, with a timeout, because any member may be the faulty one.
on() { local host=$1; shift; etcdctl --command-timeout=5s --endpoints=https://$(address $host):2379 "$@"; }
# A member is healthy if it serves a linearizable read, for which it must run and reach a leader.
healthy() { on $1 get health > /dev/null 2>&1; }
# An election or a restart takes a few seconds, so try several times before you conclude anything.
recovers() { for n in 1 2 3 4 5 6 7 8; do healthy $1 && return 0; sleep 1; done; return 1; }
# The first repair destroys nothing: start the member. That is enough if it was only killed.
start() { ssh $1 'systemctl stop etcd; timeout 20 systemctl start etcd' > /dev/null 2>&1 && recovers $1; }
# The second repair undoes a wrong setting. It copies the configuration of a healthy member (`$2`), with the name and address of the failed one (`$1`).
configure() {
  ssh $2 cat $conf | sed "/^initial-cluster:/!s/$(address $2)/$(address $1)/g; s/^name: $2/name: $1/" > /tmp/conf
  scp /tmp/conf $1:$conf
}
# The last resort, for a corrupt WAL or a deleted data directory, is to remove the member and add it again without data.
replace() {
  on $2 member remove $(on $2 member list | grep ", $1," | cut -d, -f1)
  on $2 member add $1 --peer-urls=https://$(address $1):2380
  ssh $1 "systemctl stop etcd; rm -rf /var/lib/etcd; sed -i 's/^initial-cluster-state:.*/initial-cluster-state: existing/' $conf"
  start $1
}
# Diagnose an unhealthy member: first its certificate, then its service. If it runs but stays unhealthy, it cannot reach the leader; if it does not run, try the three repairs in order.
repair() {
  if ! ssh $1 openssl x509 -checkend 0 -noout -in /etc/etcd/pki/peer.crt > /dev/null; then
    ssh $1 'cp /etc/etcd/{{next}}/* /etc/etcd/pki/'
    start $1
  elif [ "$(ssh $1 systemctl is-active etcd)" = active ]; then
    recovers $1 || drill found network $1
  else
    echo "$1 is down"
    start $1 || { configure $1 $2; start $1; } || replace $1 $2
  fi
}
# An `unstarted` member whose address belongs to no host raises the quorum and will never vote. No health check of m1 to m3 shows it, only the member list.
remove_unknown_members() {
  on $1 member list | grep unstarted | grep -v -e $(address m1) -e $(address m2) -e $(address m3) | cut -d, -f1 |
    while read -r id; do on $1 member remove $id; done
}
# Reads still work when the database is full, so check the alarms too. For `NOSPACE`, compact, defragment and disarm, in this order.
clear_nospace() {
  on $1 alarm list | grep -q NOSPACE || return 0
  on $1 compact $(on $1 endpoint status -w json | jq '.[0].Status.header.revision')
  for host in m1 m2 m3; do on $host defrag; done
  on $1 alarm disarm
}
# `fsync HOST` prints the total time and the number of the member's WAL fsyncs since it started.
fsync() {
  curl -s http://$(address $1):2381/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_sum/ {sum = $2} /^etcd_disk_wal_fsync_duration_seconds_count/ {count = $2} END {print sum, count}'
}
# Those totals hide a recent change, so take two samples and divide the differences. Report a host whose fsyncs took more than 250 ms on average.
report_slow_disks() {
  for host in m1 m2 m3; do fsync $host > /tmp/fsync-$host; done
  sleep 2
  for host in m1 m2 m3; do
    if echo $(cat /tmp/fsync-$host) $(fsync $host) | awk '{exit !($4 > $2 && ($3 - $1) / ($4 - $2) > 0.25)}'; then
      drill found slow-disk $host
    fi
  done
}
# Repeat the same checks in the same order until all faults have occurred and are fixed. Send every cluster-wide command to a member that is healthy.
until drill check > /dev/null; do
  down="" good=""
  for host in m1 m2 m3; do if healthy $host; then good=${good:-$host}; else down="$down $host"; fi; done
  if [ -z "$good" ]; then sleep 1; continue; fi
  for host in $down; do repair $host $good; done
  remove_unknown_members $good
  clear_nospace $good
  report_slow_disks
done
