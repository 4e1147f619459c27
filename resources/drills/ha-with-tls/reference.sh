# Every URL is `https://`, and clients and peers each have a section in which `client-cert-auth` requires a certificate signed by the CA. Start etcd with `--no-block`, because the first member is not ready until a second one runs.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  cat > /tmp/conf <<EOF
name: $host
data-dir: /var/lib/etcd
listen-client-urls: https://$address:{{m1.client-port}}
advertise-client-urls: https://$address:{{m1.client-port}}
listen-peer-urls: https://$address:{{m1.peer-port}}
initial-advertise-peer-urls: https://$address:{{m1.peer-port}}
initial-cluster: m1=https://{{m1.address}}:{{m1.peer-port}},m2=https://{{m2.address}}:{{m2.peer-port}},m3=https://{{m3.address}}:{{m3.peer-port}}
initial-cluster-state: new
client-transport-security:
  cert-file: /etc/etcd/pki/server.crt
  key-file: /etc/etcd/pki/server.key
  trusted-ca-file: /etc/etcd/pki/ca.crt
  client-cert-auth: true
peer-transport-security:
  cert-file: /etc/etcd/pki/server.crt
  key-file: /etc/etcd/pki/server.key
  trusted-ca-file: /etc/etcd/pki/ca.crt
  client-cert-auth: true
EOF
  ssh $host mkdir -p /etc/etcd
  scp /tmp/conf $host:/etc/etcd/etcd.conf.yml
  ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'
done
# etcdctl now needs the CA to verify the members, and a certificate of its own. This host's certificate is also valid for clients.
export ETCDCTL_ENDPOINTS=https://127.0.0.1:{{m1.client-port}} ETCDCTL_CACERT=/etc/etcd/pki/ca.crt ETCDCTL_CERT=/etc/etcd/pki/server.crt ETCDCTL_KEY=/etc/etcd/pki/server.key
# Three healthy members prove both kinds of connection: each check reaches a member as a client, and needs a quorum of its peers.
until etcdctl endpoint health --cluster; do sleep 0.5; done
# The write uses the same TLS settings from the environment.
until etcdctl put /{{key}} safe; do sleep 1; done
