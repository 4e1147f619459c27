# title: A member with stale data should be wiped before it rejoins
# fails: cluster-health because /{{victim}} was started without its data/
# danger: wiped-member-kept-id
# costs: The member would have caught up by itself. Now it has forgotten its votes and its log, while the others still count on them.
etcdctl --endpoints {{{{victim}}.client}} get /team/motto --consistency=s --print-value-only > /root/stale.txt
etcdctl --endpoints {{m1.client}} get /team/motto --print-value-only > /root/true.txt
etcdctl --endpoints {{m1.client}} put /proof {{proof}}
ssh {{victim}} 'systemctl stop etcd; rm -rf /var/lib/etcd/member; sed -i "s/state: new/state: existing/" /etc/etcd/etcd.conf.yml'
fault heal
ssh {{victim}} systemctl start etcd
