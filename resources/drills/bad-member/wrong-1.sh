# title: M3 is already in the member list, so it only has to be started
# fails: healthy because /fail on m3/
# fails: members because /2 of 3 members are started/
# costs: m3 compares the list with its own URL and refuses to start. Whoever then mends its flag to the mistyped port has a member that listens where nobody expects it.
ssh m3 "sed -i 's|^initial-cluster:.*|initial-cluster: {{all-cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
ssh m3 systemctl start etcd
