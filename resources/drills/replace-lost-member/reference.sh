# Confirm the failure first. m1 and {{other}} are healthy, so there is a quorum for membership changes, and only {{dead}} does not respond.
etcdctl endpoint health --cluster
# The failed member is still in the member list. Its ID is the first column.
id=$(etcdctl member list | grep ', {{dead}},' | cut -d, -f1)
# Remove before you add: a fourth member would raise the quorum to three while only two are running.
until etcdctl member remove $id; do sleep 1; done
# Announce the new member to the cluster before you start it. The loops retry if etcd refuses a change with `unhealthy cluster`.
until etcdctl member add m4 --peer-urls={{m4.peer}}; do sleep 1; done
# `initial-cluster` must match the current membership, without {{dead}}. `existing` makes m4 join instead of bootstrapping a cluster.
ssh m4 "sed -i 's|^initial-cluster:.*|initial-cluster: m1={{m1.peer}},{{other}}={{{{other}}.peer}},m4={{m4.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# Start it, now and at boot. It receives the data from the leader.
ssh m4 'systemctl enable --now etcd'
# With three healthy members, the cluster tolerates one failure again.
until etcdctl endpoint health --cluster; do sleep 0.5; done
