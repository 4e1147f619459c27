# title: The member list already has m3, so it only has to be started
# fails: healthy because /fail on m3/
# fails: members because /2 of 3 members are started/
# costs: m3 compares the member list with its own peer URL and refuses to start. If you then change its flag to the mistyped port, the member listens on a port that nothing else expects.
ssh m3 "sed -i 's|^initial-cluster:.*|initial-cluster: {{all-cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
ssh m3 systemctl start etcd
