drill lead m1
drill writes 10
fault isolate {{behind}} > /dev/null
drill writes 10
drill mark partition
# A member responds to a put when it has applied it, and so every write before the mark too.
drill retry etcdctl --endpoints={{{{ahead}}.client}} put /orders/latest {{order}} > /dev/null
fault isolate {{ahead}} > /dev/null
drill writes 5
fault zone dc1 off > /dev/null
# Without a leader, the survivors exchange no entries.
for id in $(fault list | cut -f1 | grep '^cut:'); do fault undo "$id" > /dev/null; done
