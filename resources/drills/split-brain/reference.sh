# Ask each member for its own view. {{victim}} is behind in both term and index, and reports `no leader`, while the other two have a leader in a newer term.
etcdctl endpoint status -w table --endpoints={{endpoints}}
# A serializable read (`--consistency=s`) needs no quorum, so the isolated member answers. It returns `{{old}}`, the value from before the partition.
etcdctl --endpoints={{{{victim}}.client}} get --consistency=s --print-value-only /team/motto > /root/stale.txt
# The default read is linearizable: the leader confirms it with a majority. It returns the current value, `{{new}}`.
until etcdctl --endpoints={{m1.client}} get --print-value-only /team/motto > /root/true.txt; do sleep 1; done
# m1 is on the side with two of three members, so this write commits.
until etcdctl --endpoints={{m1.client}} put /proof {{proof}}; do sleep 1; done
# The same write fails on {{victim}}, which cannot reach a majority. That is why the two sides cannot commit different histories.
etcdctl --endpoints={{{{victim}}.client}} --command-timeout=2s put /proof wrong
# End the partition, and wait until all three are healthy. {{victim}} learns of the newer term, and receives the entries that it missed.
fault heal
until etcdctl endpoint health --cluster; do sleep 0.5; done
# All three now report the same term, and only one is the leader.
etcdctl endpoint status --cluster -w table
