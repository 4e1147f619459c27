# title: etcd on a new host joins the cluster by itself
# fails: members because /should be on m1/
# fails: one-cluster because /more than one cluster/
# danger: second-cluster
# costs: m4 bootstraps a separate cluster, which is healthy but empty. Clients that use its address find no data, and their writes never reach the real cluster, which still has a failed member.
ssh m4 'systemctl enable --now etcd'
sleep 3
