for n in 1 2 3 4 5 draft; do drill retry etcdctl put /{{shop}}/$n open > /dev/null; done
drill writes 5
systemctl stop etcd
cp /var/lib/etcd/member/snap/db /tmp/db
systemctl start etcd
drill retry etcdctl del /{{shop}}/draft > /dev/null
drill retry etcdctl put /{{shop}}/1 paid > /dev/null
drill retry etcdctl put /{{shop}}/6 reserved --lease=$(drill retry etcdctl lease grant 604800 | cut -d' ' -f2) > /dev/null
for n in $(seq 7 {{count}}); do drill retry etcdctl put /{{shop}}/$n open > /dev/null; done
drill writes 10
drill mark outage /{{shop}}/
systemctl kill -s SIGKILL etcd
while systemctl is-active -q etcd; do sleep 0.1; done
# the disk had acknowledged the later writes to the database without storing them
mv /tmp/db /var/lib/etcd/member/snap/db
systemctl start etcd 2> /dev/null || true
until systemctl is-failed -q etcd; do sleep 0.1; done
cd /var/lib/etcd
# for the check "kept"; the rest of the WAL file is preallocated
head -c 1048576 member/wal/*.wal member/snap/*.snap | sha256sum > /var/lib/damaged.sha256
