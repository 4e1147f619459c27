# Make sure that the snapshot is readable. Its revision is the point that the cluster will return to.
etcdutl snapshot status /root/{{file}}.db -w table
# Stop all API servers, because their caches are newer than the snapshot.
for host in m1 m2 m3; do ssh $host systemctl stop kube-apiserver; done
# Every member must be restored from the same file, so copy it to m2.
scp /root/{{file}}.db m2:/root/
# Copy it to m3 too.
scp /root/{{file}}.db m3:/root/
# Restore m1 into the directory that its service uses. The member list and the token determine the new cluster's ID.
etcdutl snapshot restore /root/{{file}}.db --name m1 --initial-cluster {{cluster}} --initial-cluster-token etcd-{{token}} --initial-advertise-peer-urls {{m1.peer}} --data-dir /var/lib/etcd
# On m2, the list and the token are the same. Only `--name` and the peer URL differ.
ssh m2 etcdutl snapshot restore /root/{{file}}.db --name m2 --initial-cluster {{cluster}} --initial-cluster-token etcd-{{token}} --initial-advertise-peer-urls {{m2.peer}} --data-dir /var/lib/etcd
# Do the same on m3, with its own name and peer URL.
ssh m3 etcdutl snapshot restore /root/{{file}}.db --name m3 --initial-cluster {{cluster}} --initial-cluster-token etcd-{{token}} --initial-advertise-peer-urls {{m3.peer}} --data-dir /var/lib/etcd
# Start the members in parallel. `systemctl start` waits until etcd is ready, and no member is ready without a quorum.
for host in m2 m3; do ssh $host systemctl start etcd & done
systemctl start etcd
wait
# Three healthy lines show that the restored members have formed one cluster.
until etcdctl endpoint health --cluster; do sleep 0.5; done
# Start the API servers last, so that they fill their caches from the restored data.
for host in m1 m2 m3; do ssh $host systemctl start kube-apiserver; done
