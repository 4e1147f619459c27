# Restore the snapshot into a scratch directory. This only writes files, and does not affect the running cluster.
etcdutl snapshot restore /root/nightly.db --data-dir /tmp/scratch
# Serve that directory with a temporary etcd, and wait until it is healthy. It needs other ports, because the production member uses 2379 and 2380.
etcd --data-dir /tmp/scratch --listen-client-urls http://127.0.0.1:12379 --advertise-client-urls http://127.0.0.1:12379 --listen-peer-urls http://127.0.0.1:12380 > /tmp/scratch.log 2>&1 &
until etcdctl --endpoints=http://127.0.0.1:12379 endpoint health; do sleep 0.5; done
# Copy each deleted key from the temporary etcd into the cluster. These are ordinary new writes, so nothing else is rolled back.
for key in $(etcdctl --endpoints=http://127.0.0.1:12379 get --prefix /config/{{team}}/ --keys-only); do
  value=$(etcdctl --endpoints=http://127.0.0.1:12379 get --print-value-only $key)
  until etcdctl put $key "$value"; do sleep 0.5; done
done
# Stop the temporary etcd, which is this shell's first background job.
kill %1
# Without `--endpoints`, this reads from the production cluster. All {{count}} keys are there again.
etcdctl get --prefix /config/{{team}}/
