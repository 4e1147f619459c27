# m1 cannot elect a leader alone, and `member remove` would need a quorum too. Stop it, so that its files do not change while you copy them.
systemctl stop etcd
# This is the only copy of the writes after the snapshot, and the next step cannot be undone.
cp -r /var/lib/etcd /root/etcd-of-m1
# `force-new-cluster` keeps the member's data and removes all other members. Restoring the snapshot instead would lose the newer writes.
echo 'force-new-cluster: true' >> /etc/etcd/etcd.conf.yml
# m1 is now a majority by itself, so it elects itself and becomes healthy.
systemctl start etcd
until etcdctl endpoint health; do sleep 0.5; done
# Remove the setting at once. Otherwise the next restart would remove the other members again.
sed -i '/^force-new-cluster/d' /etc/etcd/etcd.conf.yml
# Restart while m1 is still alone, so that the running process no longer has the setting either.
systemctl restart etcd
until etcdctl endpoint health; do sleep 0.5; done
# Add m2 as a learner. As a voter, it would raise the quorum to two and stop all writes until it runs.
until etcdctl member add m2 --learner --peer-urls={{m2.peer}} > /tmp/added; do sleep 1; done
# The first line of the output has the new member's ID.
id=$(head -1 /tmp/added | awk '{print $2}')
# `initial-cluster` must match the current membership, which is only m1 and m2. `existing` makes m2 join instead of bootstrapping a cluster.
ssh m2 "sed -i 's|^initial-cluster:.*|initial-cluster: m1={{m1.peer}},m2={{m2.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# m2 starts without data, and receives it from m1.
ssh m2 systemctl start etcd
# etcd refuses the promotion until the learner has caught up, so retry.
until etcdctl member promote $id; do sleep 0.5; done
# Only now add m3, because by default a cluster can have one learner at a time.
until etcdctl member add m3 --learner --peer-urls={{m3.peer}} > /tmp/added; do sleep 1; done
# Note its ID too.
id=$(head -1 /tmp/added | awk '{print $2}')
# This time, the membership has all three hosts.
ssh m3 "sed -i 's|^initial-cluster:.*|initial-cluster: {{cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# m3 also starts without data, and catches up from the leader.
ssh m3 systemctl start etcd
# With three voters, the cluster tolerates one failure again.
until etcdctl member promote $id; do sleep 0.5; done
