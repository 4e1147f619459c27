# Each minor version has its own package repository, so switch to it first. Upgrade only kubeadm for now, because a kubelet must never be newer than the API servers.
for host in m1 m2 m3; do ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y kubeadm="1.37.2-*"'; done
# This checks that the cluster can be upgraded, and lists the current and target version of each component. etcd goes from 3.6 to 3.7.
kubeadm upgrade plan
# kubeadm's etcd requires a client certificate. Set it once for the following commands.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
# Save a snapshot that etcd 3.6 can restore, in case the upgrade has to be undone.
etcdctl snapshot save /root/before-upgrade.db
# Run `apply` on the first node only. It replaces that node's static pods one at a time, and updates the cluster's configuration.
kubeadm upgrade apply -y v1.37.2
# The member on m1 now runs 3.7. Its storage version is still 3.6, because the other two members run 3.6.
etcdctl endpoint status --cluster -w table
# The other control-plane nodes use `upgrade node`, which reads the new version from that configuration.
for host in m2 m3; do ssh $host kubeadm upgrade node; done
# Upgrade the kubelets last, one node at a time: drain, install, restart, uncordon. The pods of `web` move to the other nodes, and `--ignore-daemonsets` leaves the pods that belong on every node. Wait until all six run again before you drain the next node.
for host in m1 m2 m3; do
  kubectl drain $host --ignore-daemonsets
  ssh $host 'apt-get install -y kubelet="1.37.2-*" kubectl="1.37.2-*" && systemctl daemon-reload && systemctl restart kubelet'
  kubectl uncordon $host
  until [ "$(kubectl get pods -l app=web --no-headers | grep -c Running)" = 6 ]; do sleep 1; done
done
# The upgrade is complete when the deployment reports all of its pods as available.
kubectl rollout status deployment/web
