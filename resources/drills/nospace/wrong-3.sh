# title: The keys are needed, but their large values can be emptied
# fails: keys because /not the original value .9 of 10/
# costs: The keys still exist, but the data in them is gone, and after a compaction so is their history.
revision=$(etcdctl get / -w json | jq .header.revision)
etcdctl compact --physical $revision
etcdctl defrag --cluster
etcdctl alarm disarm
for key in $(etcdctl get --prefix /{{topic}}/ --keys-only | grep . | tail -n +2); do etcdctl put $key ''; done
