# When reads work and every write fails, look for an alarm. `NOSPACE` on any member blocks writes in the whole cluster.
etcdctl alarm list
# `DB SIZE` has reached `QUOTA`, and `IN USE` is almost as large. Defragmentation alone would therefore free almost nothing.
etcdctl endpoint status --cluster -w table
# There are only ten keys, but their `Version` shows that they were written several times. The old values take up most of the space.
etcdctl get /{{topic}}/ --prefix --keys-only -w fields | grep -e '"Key"' -e '"Version"'
# No history is needed, so take the current revision as the point to compact to.
rev=$(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')
# Compaction discards the old values on all members, and keeps the current value of every key. `--physical` waits until their pages are free.
etcdctl --command-timeout=60s compact --physical $rev
# The quota applies to the size of the file, which only defragmentation reduces. `--cluster` defragments the members one after the other.
etcdctl --command-timeout=60s defrag --cluster
# The alarm stays until you clear it. Do this last, or the next write raises it again.
until etcdctl alarm disarm; do sleep 1; done
# Every database is now well below the quota, and the `ERRORS` column is empty.
etcdctl endpoint status --cluster -w table
