# Give etcdctl the new hosts as well as m1, which will leave last, so that it can always reach a member.
export ETCDCTL_ENDPOINTS={{m1.client}},{{m4.client}},{{m5.client}},{{m6.client}}
# Replace one member at a time, and add before you remove, so that there are never fewer than three. The loops retry while etcd reports `unhealthy cluster`, which it does until the members have been connected for five seconds.
until etcdctl member add m4 --peer-urls={{m4.peer}}; do sleep 1; done
# m4 must list the four current members, and join with `existing`. Wait until it is healthy: until then, the quorum of three needs every old member.
ssh m4 "sed -i 's|^initial-cluster:.*|initial-cluster: {{cluster}},m4={{m4.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
until ssh m4 etcdctl endpoint health; do sleep 0.5; done
# Remove the first old member by its ID, the first column of the member list. The cluster has three members again.
until etcdctl member remove $(etcdctl member list | grep ', m3,' | cut -d, -f1); do sleep 1; done
# A removed member cannot rejoin with its old data, so keep its service from starting again.
ssh m3 systemctl disable --now etcd
# Begin the second replacement, with m5 for m2.
until etcdctl member add m5 --peer-urls={{m5.peer}}; do sleep 1; done
# `initial-cluster` must match the membership at this moment: with m4 and m5, and without m3. Again, wait until the new member is healthy.
ssh m5 "sed -i 's|^initial-cluster:.*|initial-cluster: m1={{m1.peer}},m2={{m2.peer}},m4={{m4.peer}},m5={{m5.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
until ssh m5 etcdctl endpoint health; do sleep 0.5; done
# Remove m2. If it is the leader, the others elect a new one, and writes pause briefly.
until etcdctl member remove $(etcdctl member list | grep ', m2,' | cut -d, -f1); do sleep 1; done
# Disable its service too.
ssh m2 systemctl disable --now etcd
# Begin the last replacement, with m6 for m1.
until etcdctl member add m6 --peer-urls={{m6.peer}}; do sleep 1; done
# The membership is now m1, m4, m5 and m6. Wait until m6 is healthy.
ssh m6 "sed -i 's|^initial-cluster:.*|initial-cluster: m1={{m1.peer}},m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
until ssh m6 etcdctl endpoint health; do sleep 0.5; done
# Switch to the new endpoints before the last old member leaves. Every other client must do the same.
export ETCDCTL_ENDPOINTS={{m4.client}},{{m5.client}},{{m6.client}}
# Remove m1, the last of the old members.
until etcdctl member remove $(etcdctl member list | grep ', m1,' | cut -d, -f1); do sleep 1; done
# This shell is on m1, so disabling its service needs no `ssh`.
systemctl disable --now etcd
# The output lists only m4, m5 and m6. It is still the same cluster, with the same ID and data.
until etcdctl endpoint health --cluster; do sleep 0.5; done
