# Write the manifest of a new member, with placeholders for its node. It has its own ports, data directory and cluster token, and shares the main member's certificates.
cat > etcd-events.yaml <<'MANIFEST'
apiVersion: v1
kind: Pod
metadata: {name: etcd-events, namespace: kube-system}
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  containers:
  - name: etcd-events
    image: IMAGE
    command:
    - etcd
    - --name=NODE
    - --data-dir=/var/lib/etcd-events
    - --listen-client-urls=https://ADDRESS:12379
    - --advertise-client-urls=https://ADDRESS:12379
    - --listen-peer-urls=https://ADDRESS:12380
    - --initial-advertise-peer-urls=https://ADDRESS:12380
    - --initial-cluster=m1=https://{{m1.address}}:12380,m2=https://{{m2.address}}:12380,m3=https://{{m3.address}}:12380
    - --initial-cluster-token=events
    - --client-cert-auth=true
    - --trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    - --cert-file=/etc/kubernetes/pki/etcd/server.crt
    - --key-file=/etc/kubernetes/pki/etcd/server.key
    - --peer-client-cert-auth=true
    - --peer-trusted-ca-file=/etc/kubernetes/pki/etcd/ca.crt
    - --peer-cert-file=/etc/kubernetes/pki/etcd/peer.crt
    - --peer-key-file=/etc/kubernetes/pki/etcd/peer.key
    volumeMounts:
    - {name: data, mountPath: /var/lib/etcd-events}
    - {name: certs, mountPath: /etc/kubernetes/pki/etcd, readOnly: true}
  volumes:
  - {name: data, hostPath: {path: /var/lib/etcd-events, type: DirectoryOrCreate}}
  - {name: certs, hostPath: {path: /etc/kubernetes/pki/etcd}}
MANIFEST
# Install it on every node, with the image of the main cluster. The kubelets start the members.
image=$(awk '/image:/ { print $2 }' /etc/kubernetes/manifests/etcd.yaml)
for host in m1 m2 m3; do
  sed "s#IMAGE#$image#; s/NODE/$host/; s/ADDRESS/$(ssh $host hostname -i)/" etcd-events.yaml | ssh $host 'cat > /etc/kubernetes/manifests/etcd-events.yaml'
done
# Wait until all three members are healthy, because an API server does not start without them. Use the API server's own certificate, to test that too.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/apiserver-etcd-client.crt ETCDCTL_KEY=/etc/kubernetes/pki/apiserver-etcd-client.key
until etcdctl --endpoints https://{{m1.address}}:12379 endpoint health --cluster; do sleep 0.5; done
# In the override, the empty name before the slash is the core group, and semicolons separate the members.
flag='--etcd-servers-overrides=/events#https://{{m1.address}}:12379;https://{{m2.address}}:12379;https://{{m3.address}}:12379'
# Add it to one API server at a time. Go on when the new process is ready, which the new check in its `/readyz` shows.
for host in m1 m2 m3; do
  ssh $host "sed -i 's|^    - --etcd-servers=.*|&\n    - $flag|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until curl -skf "https://$host:6443/readyz?verbose" | grep etcd-override; do sleep 0.5; done
done
# Cause new Events, and wait until their keys appear in the new cluster.
kubectl scale deployment web --replicas 2
until etcdctl --endpoints https://{{m1.address}}:12379 get /registry/events/default/ --prefix --keys-only | grep web; do sleep 0.5; done
# The old Events are still in the main cluster, where no API server reads them. They expire by themselves.
etcdctl --endpoints https://{{m1.address}}:2379 get /registry/events/default/ --prefix --keys-only
