# Add the member before you start it; as a learner, it does not change the quorum. The loop retries while etcd reports `unhealthy cluster`, which it does until the members have been connected for five seconds.
until etcdctl member add m4 --learner --peer-urls={{m4.peer}} > /tmp/added; do sleep 1; done
# The first line of the output has the new member's ID, which the promotion needs.
id=$(head -1 /tmp/added | awk '{print $2}')
# A joining member must list all members, including itself. `existing` makes it join instead of bootstrapping a cluster.
ssh m4 "sed -i 's|^initial-cluster:.*|initial-cluster: {{all-cluster}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml"
# Start it, now and at boot. It receives the data from the leader.
ssh m4 systemctl enable --now etcd
# etcd refuses the promotion until the learner has caught up, so retry. From then on, the quorum is three of four.
until etcdctl member promote $id; do sleep 0.5; done
# Write the key through m1.
until etcdctl put /app/read-by-m4 {{word}}; do sleep 1; done
# Read it on m4. This is a linearizable read, which only a voting member serves.
until ssh m4 etcdctl get /app/read-by-m4; do sleep 0.5; done
