# The third entry is `unstarted` and has no name: it was added, but has never joined. Its peer URL has port {{typo}}, where the others have {{m3.peer-port}}.
etcdctl member list -w table
# m3 is configured for peer port {{m3.peer-port}}, so the mistake is in the member list. Its `initial-cluster` settings are not yet those of a joining member either.
ssh m3 grep -e peer-urls -e initial-cluster /etc/etcd/etcd.conf.yml
# Membership commands take the member's ID, which is the first column.
id=$(etcdctl member list | grep unstarted | cut -d, -f1)
# Correct the URL. This change needs two votes of three, so m1 and m2 must both stay up.
until etcdctl member update $id --peer-urls={{m3.peer}}; do sleep 1; done
# A joining member must list all members, with the URLs that the cluster has for them. `existing` makes it join instead of bootstrapping a cluster.
ssh m3 "sed -i 's|^initial-cluster:.*|initial-cluster: {{all-cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# Start the member, now and at boot. It receives the data from the leader.
ssh m3 systemctl enable --now etcd
# With three healthy members, the cluster tolerates one failure.
until etcdctl endpoint health --cluster; do sleep 0.5; done
