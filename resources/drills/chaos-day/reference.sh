# a runbook for all faults: the least destructive steps come first
conf=/etc/etcd/etcd.conf.yml
address() { ssh $1 hostname -i; }
on() { local host=$1; shift; etcdctl --command-timeout=5s --endpoints=https://$(address $host):2379 "$@"; }
well() { on $1 get health > /dev/null 2>&1; }
soon() { for n in 1 2 3 4 5 6 7 8; do well $1 && return 0; sleep 1; done; return 1; }
start() { ssh $1 'systemctl stop etcd; timeout 20 systemctl start etcd' > /dev/null 2>&1 && soon $1; }

# $1 is down, $2 is healthy
configure() {
  ssh $2 cat $conf | sed "/^initial-cluster:/!s/$(address $2)/$(address $1)/g; s/^name: $2/name: $1/" > /tmp/conf
  scp /tmp/conf $1:$conf
}
replace() {
  on $2 member remove $(on $2 member list | grep ", $1," | cut -d, -f1)
  on $2 member add $1 --peer-urls=https://$(address $1):2380
  ssh $1 "systemctl stop etcd; rm -rf /var/lib/etcd; sed -i 's/^initial-cluster-state:.*/initial-cluster-state: existing/' $conf"
  start $1
}
fsync() {
  curl -s http://$(address $1):2381/metrics | awk '/^etcd_disk_wal_fsync_duration_seconds_sum/ {sum = $2} /^etcd_disk_wal_fsync_duration_seconds_count/ {count = $2} END {print sum, count}'
}

until drill check > /dev/null; do
  down="" up=""
  for host in m1 m2 m3; do if well $host; then up="$up $host"; else down="$down $host"; fi; done
  set -- $up
  if [ $# = 0 ]; then sleep 1; continue; fi
  good=$1
  for host in $down; do
    if ! ssh $host openssl x509 -checkend 0 -noout -in /etc/etcd/pki/peer.crt > /dev/null; then
      ssh $host 'cp /etc/etcd/{{next}}/* /etc/etcd/pki/'
      start $host
      continue
    fi
    if [ "$(ssh $host systemctl is-active etcd)" = active ]; then
      soon $host || drill found network $host
    else
      echo "$host is down"
      start $host || { configure $host $good; start $host; } || replace $host $good
    fi
  done
  on $good member list | grep unstarted | grep -v -e $(address m1) -e $(address m2) -e $(address m3) | cut -d, -f1 | while read -r id; do on $good member remove $id; done
  if on $good alarm list | grep -q NOSPACE; then
    on $good compact $(on $good endpoint status -w json | jq '.[0].Status.header.revision')
    for host in m1 m2 m3; do on $host defrag; done
    on $good alarm disarm
  fi
  before="" slow=""
  for host in m1 m2 m3; do before="$before $host $(fsync $host)"; done
  sleep 2
  slow=$(for host in m1 m2 m3; do echo "$before" | grep -o "$host [0-9.e-]* [0-9]*" | tr '\n' ' '; fsync $host; done | awk '$5 > $3 && ($4 - $2) / ($5 - $3) > 0.25 {print $1}')
  for host in $slow; do drill found slow-disk $host; done
done
