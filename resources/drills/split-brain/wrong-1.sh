# title: An isolated member should be forced to form its own cluster
# fails: one-cluster because /./
# fails: same-data because /./
# danger: force-new-cluster-with-quorum
# costs: Two clusters then acknowledge writes, each with its own history: a real split brain. When the network heals, the other two members may be told that they were removed, and exit.
etcdctl --endpoints={{{{victim}}.client}} get --consistency=s --print-value-only /team/motto > /root/stale.txt
etcdctl --endpoints={{m1.client}} get --print-value-only /team/motto > /root/true.txt
etcdctl --endpoints={{m1.client}} put /proof {{proof}}
ssh {{victim}} "echo 'force-new-cluster: true' >> /etc/etcd/etcd.conf.yml; systemctl restart etcd"
ssh {{victim}} etcdctl put /other/side 1
fault heal
sleep 2
