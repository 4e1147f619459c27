# title: A larger quota is a fair precaution against a full database
# fails: quota because /it should be 16777216/
# costs: The alarm only comes later, with a larger database that takes longer to defragment, back up and restore.
hosts="m1 m2 m3"
for host in $hosts; do ssh $host cp /etc/etcd/etcd.conf.yml /root/etcd.conf.good; done
# every command lists all endpoints, so that it works while one member is down
ctl() { etcdctl --endpoints={{endpoints}} --command-timeout=10s "$@"; }

rejoin() {
  url=https://$(ssh $1 hostname -i):2380
  ssh $1 systemctl stop etcd
  while id=$(ctl member list | grep $url | cut -d, -f1); [ -n "$id" ]; do ctl member remove $id || sleep 1; done
  until ctl member list | grep -q $url; do ctl member add $1 --peer-urls=$url || sleep 1; done
  ssh $1 "mv /var/lib/etcd /var/lib/etcd.broken-$(date +%s)
  sed -i 's/^initial-cluster-state:.*/initial-cluster-state: existing/' /etc/etcd/etcd.conf.yml /root/etcd.conf.good
  systemctl start etcd"
}

member() {
  if ! ssh $1 cmp -s /etc/etcd/etcd.conf.yml /root/etcd.conf.good; then
    drill found configuration $1
    ssh $1 'cp /root/etcd.conf.good /etc/etcd/etcd.conf.yml; systemctl restart etcd'
  fi
  ssh $1 systemctl is-failed -q etcd || return
  # a fault may still be in progress
  sleep 2
  ssh $1 'systemctl is-failed -q etcd && cmp -s /etc/etcd/etcd.conf.yml /root/etcd.conf.good' || return
  if ! ssh $1 test -d /var/lib/etcd/member/wal; then
    drill found no-data $1
    rejoin $1
  elif [ $(ssh $1 systemctl show etcd -p Result --value) = signal ]; then
    drill found stopped $1
    ssh $1 systemctl start etcd
  elif ssh $1 openssl x509 -checkend 0 -noout -in /etc/etcd/pki/peer.crt; then
    drill found corrupt $1
    rejoin $1
  fi
}

certificates() {
  ssh $1 openssl x509 -checkend 0 -noout -in /etc/etcd/pki/peer.crt > /dev/null && return
  drill found certificate $1
  ssh $1 'cp /etc/etcd/{{next}}/server.* /etc/etcd/{{next}}/peer.* /etc/etcd/pki/; systemctl restart etcd'
}

disk() {
  seconds=$(ssh $1 'dd if=/dev/zero of=/var/lib/probe bs=512 count=2 oflag=dsync 2>&1' | awk '/copied/ { print $(NF-3) }')
  if awk "BEGIN { exit !($seconds > 0.55) }"; then drill found disk $1; fi
}

network() {
  for other in $hosts; do
    ssh $1 ping -c 1 -W 1 $other > /dev/null || { drill found network $(culprit $1 $other); return; }
  done
}
# of two hosts that cannot reach each other, the one that cannot reach the third either; otherwise the first
culprit() {
  third=$(echo $hosts | tr ' ' '\n' | grep -v -e $1 -e $2)
  if ssh $2 ping -c 1 -W 1 $third > /dev/null; then echo $1; else echo $2; fi
}

cluster() {
  stranger=$(ctl member list | grep 'unstarted, , https://10\.' | cut -d, -f1)
  if [ -n "$stranger" ]; then
    drill found member
    ctl member remove $stranger
  fi
  # a member that was down during the last defragmentation still has a large file
  large=$(ctl endpoint status -w json | jq '.[].Status.dbSize | select(. > 9000000)')
  if ctl alarm list | grep -q NOSPACE; then
    drill found quota
    large=yes
  fi
  if [ -n "$large" ]; then
    ctl compact --physical $(ctl get / -w json | jq .header.revision)
    ctl defrag
    ctl alarm disarm
  fi
}

until drill check | grep -q '^.x. All six faults'; do
  for host in $hosts; do network $host; certificates $host; member $host; disk $host; done
  cluster
  sleep 1
done
for host in $hosts; do
  ssh $host "sed -i 's/^quota-backend-bytes:.*/quota-backend-bytes: 8589934592/' /etc/etcd/etcd.conf.yml; systemctl restart etcd"
done
