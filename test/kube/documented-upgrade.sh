# "Changing the Kubernetes package repository", "Upgrading kubeadm clusters" and "Upgrading Linux nodes", from 1.36 to 1.37,
# on the cluster of documented-ha.sh. The commands are from those pages; sed takes the place of the text editor.
set -e
upgrade_kubeadm() { ssh $1 <<'END'; }
set -e
pager /etc/apt/sources.list.d/kubernetes.list
sudo sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list
sudo apt update
sudo apt-cache madison kubeadm
sudo apt-mark unhold kubeadm && \
sudo apt-get update && sudo apt-get install -y kubeadm='1.37.3-*' && \
sudo apt-mark hold kubeadm
kubeadm version
END
upgrade_kubelet() {
  kubectl drain $1 --ignore-daemonsets
  ssh $1 <<'END'
set -e
sudo apt-mark unhold kubelet kubectl && \
sudo apt-get update && sudo apt-get install -y kubelet='1.37.3-*' kubectl='1.37.3-*' && \
sudo apt-mark hold kubelet kubectl
sudo systemctl daemon-reload
sudo systemctl restart kubelet
END
  kubectl uncordon $1
}
# Not from the pages: records the version of each etcd member, and the version of the cluster.
etcd_versions() {
  pki=/etc/kubernetes/pki/etcd
  for host in m1 m2 m3; do
    ssh $host curl -s --cacert $pki/ca.crt --cert $pki/peer.crt --key $pki/peer.key https://127.0.0.1:2379/version
  done | jq -rs '"\(map(.etcdserver) | join(" ")) in \(.[0].etcdcluster)"'
}

upgrade_kubeadm m1
sudo kubeadm upgrade plan | tee plan.txt
killall -s SIGTERM kube-apiserver # trigger a graceful kube-apiserver shutdown
# the page sleeps for 20 seconds, in which the kubelet restarts the API server
until [ -n "$(crictl ps -aq --name kube-apiserver --state exited)" ] && curl -skf https://127.0.0.1:6443/readyz; do sleep 0.5; done
echo y | sudo kubeadm upgrade apply v1.37.3
etcd_versions > etcd-versions.txt
upgrade_kubelet m1

for node in m2 m3; do
  upgrade_kubeadm $node
  ssh $node sudo kubeadm upgrade node
  [ $node = m2 ] || until etcd_versions | grep -q 'in 3.7'; do sleep 0.5; done
  etcd_versions >> etcd-versions.txt
  upgrade_kubelet $node
done

upgrade_kubeadm m4
ssh m4 sudo kubeadm upgrade node
upgrade_kubelet m4
kubectl get nodes
