# title: systemd units on other ports, each API server with only its local member, and m3 first
for host in m3 m2 m1; do
  address=$(ssh $host hostname -i) pki=/etc/kubernetes/pki/etcd
  ssh $host 'cat > /etc/systemd/system/event-store.service' <<EOF
[Service]
ExecStart=/usr/bin/etcd --name $host --data-dir /srv/event-store \\
  --listen-client-urls https://127.0.0.1:22379 --advertise-client-urls https://127.0.0.1:22379 \\
  --listen-peer-urls https://$address:22380 --initial-advertise-peer-urls https://$address:22380 \\
  --initial-cluster m1=https://{{m1.address}}:22380,m2=https://{{m2.address}}:22380,m3=https://{{m3.address}}:22380 \\
  --client-cert-auth --trusted-ca-file $pki/ca.crt --cert-file $pki/server.crt --key-file $pki/server.key \\
  --peer-client-cert-auth --peer-trusted-ca-file $pki/ca.crt --peer-cert-file $pki/peer.crt --peer-key-file $pki/peer.key
Restart=always
[Install]
WantedBy=multi-user.target
EOF
  ssh $host 'systemctl daemon-reload; systemctl enable --now event-store'
done
for host in m3 m2 m1; do
  ssh $host "sed -i 's|^    - --etcd-servers=.*|&\n    - --etcd-servers-overrides=events.k8s.io/events#https://localhost:22379,/events#https://localhost:22379|' /etc/kubernetes/manifests/kube-apiserver.yaml"
  until curl -skf "https://$host:6443/readyz?verbose" | grep etcd-override; do sleep 0.5; done
done
