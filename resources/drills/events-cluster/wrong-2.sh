# title: Events belong to the group events.k8s.io, so the override must name that group
# fails: events because /on m1 overrides events.k8s.io.events, which has no effect/
# costs: The API server starts, and even checks the health of the new cluster. But both APIs store Events under the core group, so all of them still go to the main cluster.
for host in m1 m2 m3; do
  ssh $host cat /etc/kubernetes/manifests/etcd.yaml |
    sed "s/2379/12379/g; s/2380/12380/g; s/2381/32379/g; s#/var/lib/etcd#&-events#; s/^  name: etcd\$/&-events/; /--initial-cluster-state/d
      s#--initial-cluster=.*#--initial-cluster=m1=https://{{m1.address}}:12380,m2=https://{{m2.address}}:12380,m3=https://{{m3.address}}:12380#" |
    ssh $host 'cat > /etc/kubernetes/manifests/events.yaml'
done
for host in m1 m2 m3; do ssh $host 'until curl -sf http://127.0.0.1:32379/readyz; do sleep 0.5; done'; done
for host in m1 m2 m3; do
  ssh $host "sed -i 's|^    - --etcd-servers=.*|&\n    - --etcd-servers-overrides=events.k8s.io/events#https://127.0.0.1:12379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until curl -skf "https://$host:6443/readyz?verbose" | grep etcd-override; do sleep 0.5; done
done
