# Members with the same data have the same hash at the same revision. The hash of {{victim}} differs; check that the revisions in the last column are equal, because clients keep writing.
etcdctl endpoint hashkv --cluster
# A serializable read (`--consistency=s`) returns each member's own copy. Two members have {{amount}}, and {{victim}} has {{amount}}0.
for host in m1 m2 m3; do echo $host $(etcdctl --endpoints=http://$host:2379 get --consistency=s --print-value-only /bank/{{account}}); done
# Two of three agree, so the third is the corrupt one.
echo {{victim}} > /root/answer.txt
# Membership commands take the member's ID, which is the first column of the member list.
id=$(etcdctl member list | grep ', {{victim}},' | cut -d, -f1)
# Remove the member before you touch its data: Raft does not allow a member to lose its log and keep its ID. The loop retries while etcd reports `unhealthy cluster`, which it does until the members have been connected for five seconds.
until etcdctl member remove $id; do sleep 1; done
# The new member needs an empty data directory. Keep the old one, to investigate the corruption later.
ssh {{victim}} 'systemctl stop etcd; mv /var/lib/etcd /var/lib/etcd.corrupt'
# Add the host again with the same peer URL. It gets a new member ID.
until etcdctl member add {{victim}} --peer-urls={{{{victim}}.peer}}; do sleep 1; done
# With `existing`, a member without data joins the running cluster instead of bootstrapping one.
ssh {{victim}} "sed -i 's|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# Start it, and wait until all three are healthy. It receives all data from the leader.
ssh {{victim}} systemctl start etcd
until etcdctl endpoint health --cluster; do sleep 0.5; done
# Compare again. At the same revision, all three hashes are now equal.
etcdctl endpoint hashkv --cluster
