# title: start on m3, upgrade all control planes before any kubelet, and cordon before draining
for host in m3 m2 m1; do
  ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list; apt update; apt install -y --allow-change-held-packages kubeadm=1.37.2-1.1'
  if [ $host = m3 ]; then ssh $host kubeadm upgrade apply 1.37.2 --yes; else ssh $host kubeadm upgrade node; fi
done
for host in m3 m2 m1; do
  kubectl cordon $host
  kubectl drain $host --ignore-daemonsets --delete-emptydir-data --force
  ssh $host 'apt install -y --allow-change-held-packages kubelet=1.37.2-1.1 kubectl=1.37.2-1.1; systemctl daemon-reload; service kubelet restart'
  until kubectl uncordon $host; do sleep 0.5; done
  until [ "$(kubectl get pods -l app=web --no-headers | grep -c Running)" = 6 ]; do sleep 1; done
done
