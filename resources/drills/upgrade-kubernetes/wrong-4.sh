# title: Only the end state of an upgrade matters, not its order
# fails: skew because /was v1\.37\.2 while the API server on m\d was still v1\.36/
# fails: available because /no pod of web was running/
# costs: With all nodes drained, the application is down. Kubelets that are newer than an API server are not supported.
for host in m1 m2 m3; do kubectl cordon $host; done
for host in m1 m2 m3; do kubectl drain $host --ignore-daemonsets; done
for host in m1 m2 m3; do ssh $host 'sed -i s/v1.36/v1.37/ /etc/apt/sources.list.d/kubernetes.list && apt-get update && apt-get install -y kubeadm="1.37.2-*" kubelet="1.37.2-*" && systemctl restart kubelet'; done
for host in m1 m2 m3; do kubectl uncordon $host; done
kubeadm upgrade apply -y v1.37.2
for host in m2 m3; do ssh $host kubeadm upgrade node; done
