# The goal is one voter in each zone. Add before you remove, and add m4 as a learner, which does not raise the quorum while it catches up. The loop retries while etcd reports `unhealthy cluster`, which it does until the members have been connected for five seconds.
until etcdctl member add m4 --learner --peer-urls={{m4.peer}}; do sleep 1; done
# m4 must list the four current members, and join with `existing`. Enable the unit too, or the member stays down after a power failure.
ssh m4 "sed -i 's|^initial-cluster:.*|initial-cluster: {{cluster}},m4={{m4.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
# A learner does not vote, so promote it by its ID, the first column of the member list. etcd refuses until the learner has caught up.
until etcdctl member promote $(etcdctl member list | grep {{m4.peer}} | cut -d, -f1); do sleep 0.5; done
# Add the member of zone-c in the same way.
until etcdctl member add m6 --learner --peer-urls={{m6.peer}}; do sleep 1; done
# Its `initial-cluster` includes m4.
ssh m6 "sed -i 's|^initial-cluster:.*|initial-cluster: {{cluster}},m4={{m4.peer}},m6={{m6.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
# Now every zone has a voter, but zone-a has three of five. Its loss would still stop the cluster.
until etcdctl member promote $(etcdctl member list | grep {{m6.peer}} | cut -d, -f1); do sleep 0.5; done
# m2 and m3 will leave. Transfer leadership to m1 first, because removing the leader pauses writes for an election.
until etcdctl --endpoints={{endpoints}},{{m4.client}},{{m6.client}} move-leader $(etcdctl member list | grep {{m1.peer}} | cut -d, -f1); do sleep 1; done
# Remove m3. zone-a then has two of four voters, and the other two are still not a majority.
until etcdctl member remove $(etcdctl member list | grep {{m3.peer}} | cut -d, -f1); do sleep 1; done
# Remove m2. Any two zones now have two of three voters.
until etcdctl member remove $(etcdctl member list | grep {{m2.peer}} | cut -d, -f1); do sleep 1; done
# A removed member cannot rejoin with its old data, so keep the two services from starting again.
for host in m2 m3; do ssh $host systemctl disable --now etcd; done
# The output lists m1, m4 and m6. These are the endpoints that clients need.
until etcdctl endpoint health --cluster; do sleep 0.5; done
