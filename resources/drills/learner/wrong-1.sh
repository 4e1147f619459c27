# title: A new member can be added as a voter, because it catches up soon enough
# fails: learner because /not been a learner/
# fails: members because /are started/
# costs: The peer URL has the client port, so the new voter never starts. Only three of four voters are running, so the next failure or restart stops all writes.
until etcdctl member add m4 --peer-urls={{m4.client}}; do sleep 1; done
ssh m4 "sed -i 's|^initial-cluster:.*|initial-cluster: {{all-cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
ssh m4 systemctl start --no-block etcd
etcdctl put /app/read-by-m4 {{word}}
sleep 3
