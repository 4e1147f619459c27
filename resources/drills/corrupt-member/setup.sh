drill retry etcdctl put /bank/{{account}} {{amount}} > /dev/null
drill writes 5
# a linearizable read returns once that member has applied the put
drill retry etcdctl --endpoints={{{{victim}}.client}} get /bank/{{account}} > /dev/null
ssh {{victim}} systemctl stop etcd
drill flip {{victim}} /bank/{{account}} {{amount}}0
ssh {{victim}} systemctl start etcd
drill retry etcdctl --endpoints={{{{victim}}.client}} endpoint health > /dev/null
drill writes 5
