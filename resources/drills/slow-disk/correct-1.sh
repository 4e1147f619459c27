# title: Measure with dd, and restart the slow member so that the others elect a new leader
for host in m1 m2 m3; do
  start=$(date +%s%N)
  ssh $host 'dd if=/dev/zero of=/var/lib/etcd/probe bs=2300 count=8 oflag=dsync; rm /var/lib/etcd/probe'
  echo "$(( $(date +%s%N) - start )) $host"
done > /tmp/times
slow=$(sort -n /tmp/times | tail -1 | cut -d' ' -f2)
printf %s $slow > /root/answer.txt
ssh $slow systemctl stop etcd
until etcdctl endpoint health; do sleep 0.5; done
ssh $slow systemctl start etcd
