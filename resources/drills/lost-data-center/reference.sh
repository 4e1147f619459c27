# Both survivors respond, but have no leader. {{ahead}} has the higher Raft index, so it has writes that {{behind}} never received.
etcdctl endpoint status -w table --endpoints={{m4.client}},{{m5.client}}
# Stop both, and copy their files, because the next step cannot be undone.
for host in m4 m5; do ssh $host 'systemctl stop etcd && cp -a /var/lib/etcd /root/etcd-before-recovery'; done
# `force-new-cluster` keeps the member's data and removes all other members. Use it on {{ahead}} only.
ssh {{ahead}} "echo 'force-new-cluster: true' >> /etc/etcd/etcd.conf.yml && systemctl start etcd"
# {{ahead}} is now a majority by itself, and clients can write again.
export ETCDCTL_ENDPOINTS={{{{ahead}}.client}}
until etcdctl endpoint health; do sleep 0.5; done
# Remove the setting at once, and restart while the member is alone. Any later start with the setting would split the cluster.
ssh {{ahead}} "sed -i '/^force-new-cluster/d' /etc/etcd/etcd.conf.yml && systemctl restart etcd"
# {{behind}} is no longer a member, so add it again. As a learner, it does not raise the quorum while it catches up.
until etcdctl member add {{behind}} --learner --peer-urls={{{{behind}}.peer}}; do sleep 1; done
# Its files belong to its old member ID, so move them aside. It joins with `existing`, and with the current membership.
ssh {{behind}} "mv /var/lib/etcd/member /root/member.old; sed -i 's|^initial-cluster:.*|initial-cluster: m4={{m4.peer}},m5={{m5.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl start etcd"
# Promote it by its ID, the first column of the member list. etcd refuses until the learner has caught up.
until etcdctl member promote $(etcdctl member list | grep {{{{behind}}.peer}} | cut -d, -f1); do sleep 0.5; done
# Two voters survive no failure, so add the spare host too.
until etcdctl member add m6 --learner --peer-urls={{m6.peer}}; do sleep 1; done
# etcd has never run on m6, so its unit must also be enabled.
ssh m6 "sed -i 's|^initial-cluster:.*|initial-cluster: m4={{m4.peer}},m5={{m5.peer}},m6={{m6.peer}}|; s|^initial-cluster-state:.*|initial-cluster-state: existing|' /etc/etcd/etcd.conf.yml; systemctl enable --now etcd"
# With three voters, the recovery in dc2 is complete.
until etcdctl member promote $(etcdctl member list | grep {{m6.peer}} | cut -d, -f1); do sleep 0.5; done
# Now fence dc1, one host at a time: each old member starts at boot, but has no quorum alone. Disable the unit, because stopping it lasts only until the next boot. Keep the data, which has the only copies of the lost writes.
for host in m1 m2 m3; do
  fault undo off:$host
  ssh $host systemctl disable --now etcd
done
# The output lists only m4, m5 and m6.
until etcdctl endpoint health --cluster; do sleep 0.5; done
