# title: The flag alone gives Events their own storage
# fails: events because /is stored in the main etcd cluster/
# fails: redundant because /names the main etcd cluster/
# costs: The override only selects endpoints. If they belong to the main cluster, Events still share its disk, its quota and its Raft log.
for host in m1 m2 m3; do
  ssh $host "sed -i 's|^    - --etcd-servers=.*|&\n    - --etcd-servers-overrides=/events#https://127.0.0.1:2379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until curl -skf "https://$host:6443/readyz?verbose" | grep etcd-override; do sleep 0.5; done
done
