# title: Peers that encrypt their traffic with auto-tls also authenticate each other
# fails: peer-certificates because /accepts peers without a certificate/
# costs: Anyone who can reach the peer port can send Raft messages to the cluster.
for host in m1 m2 m3; do
  address=$(ssh $host hostname -i)
  ssh $host 'cat > /etc/etcd/etcd.conf.yml' <<EOF
name: $host
data-dir: /var/lib/etcd
initial-cluster: m1=https://{{m1.address}}:{{m1.peer-port}},m2=https://{{m2.address}}:{{m1.peer-port}},m3=https://{{m3.address}}:{{m1.peer-port}}
listen-peer-urls: https://$address:{{m1.peer-port}}
initial-advertise-peer-urls: https://$address:{{m1.peer-port}}
listen-client-urls: https://$address:{{m1.client-port}}
advertise-client-urls: https://$address:{{m1.client-port}}
client-transport-security:
  cert-file: /etc/etcd/pki/server.crt
  key-file: /etc/etcd/pki/server.key
  trusted-ca-file: /etc/etcd/pki/ca.crt
  client-cert-auth: true
peer-transport-security:
  auto-tls: true
EOF
  ssh $host 'systemctl enable etcd; systemctl start --no-block etcd'
done
until etcdctl --endpoints=https://{{m2.address}}:{{m1.client-port}} --cacert=/etc/etcd/pki/ca.crt --cert=/etc/etcd/pki/server.crt --key=/etc/etcd/pki/server.key put /{{key}} safe; do sleep 0.5; done
