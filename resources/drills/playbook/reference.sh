# Play 1 writes through the v2 API, whose keys are separate from those of `put`.
./etcdctl set key1 {{value}}
# Read the key back. The output is `{{value}}`.
./etcdctl get key1
# Play 2 must come before the accident, because a snapshot contains only what exists when it is taken.
ETCDCTL_API=3 etcdctl snapshot save snapshot.db
# Make sure that the file is readable. The output includes its hash, revision, number of keys and size.
ETCDCTL_API=3 etcdctl snapshot status snapshot.db
# The accident deletes the keys under `/registry/shop/`. Raft replicates a deletion like any write, so no member still has them.
/root/mistake.sh
# Play 3 begins by stopping the API server, whose cache would not match the restored data.
service kube-apiserver stop
# The restore writes a data directory for a new cluster with these three members. The running etcd is not affected yet.
ETCDCTL_API=3 etcdctl snapshot restore snapshot.db --name m1 \
  --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380 \
  --initial-cluster-token etcd-cluster-1 \
  --initial-advertise-peer-urls http://host1:2380
# Here the lab repeats the restore on m2 and m3, and starts all three members on the restored data. In production, you do that yourself on each host.
service etcd restart
# Start the API server last, so that it fills its cache from the restored data.
service kube-apiserver start
