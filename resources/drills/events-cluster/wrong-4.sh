# title: Events are expendable, so a single member is enough
# fails: redundant because /would lose its quorum with m1/
# costs: The health checks of every API server include that member. When its node fails, all API servers become unready, and their liveness probes restart them.
for host in m1; do
  ssh $host cat /etc/kubernetes/manifests/etcd.yaml |
    sed "s/2379/12379/g; s/2380/12380/g; s/2381/32379/g; s#/var/lib/etcd#&-events#; s/^  name: etcd\$/&-events/; /--initial-cluster-state/d
      s#--initial-cluster=.*#--initial-cluster=m1=https://{{m1.address}}:12380#" |
    ssh $host 'cat > /etc/kubernetes/manifests/events.yaml'
done
for host in m1; do ssh $host 'until curl -sf http://127.0.0.1:32379/readyz; do sleep 0.5; done'; done
for host in m1 m2 m3; do
  ssh $host "sed -i 's|^    - --etcd-servers=.*|&\n    - --etcd-servers-overrides=/events#https://{{m1.address}}:12379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until curl -skf "https://$host:6443/readyz?verbose" | grep etcd-override; do sleep 0.5; done
done
