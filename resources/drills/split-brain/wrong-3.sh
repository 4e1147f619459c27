# title: Once the majority accepts writes, the partition can stay
# fails: same-data because /{{victim}} is \d+ revisions behind/
# fails: healthy because /fail on {{victim}}/
# costs: The cluster cannot tolerate another failure, and clients of the isolated member get errors or stale values.
etcdctl --endpoints={{{{victim}}.client}} get /team/motto --consistency=s --print-value-only > /root/stale.txt
etcdctl get /team/motto --print-value-only > /root/true.txt
etcdctl put /proof {{proof}}
