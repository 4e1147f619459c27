# title: A single member needs neither a peer address nor etcdutl
# fails: programs because /bin: etcdutl$/
# fails: peers because /without --listen-peer-urls/
# costs: No second member can join one that listens for peers on localhost only, and etcdutl is missing on the day of the restore.
tar -xzf /opt/etcd-v3.7.4-linux-amd64.tar.gz -C /tmp
cp /tmp/etcd-v3.7.4-linux-amd64/etcd /tmp/etcd-v3.7.4-linux-amd64/etcdctl /usr/local/bin/
cat > /etc/systemd/system/etcd.service <<EOF
[Service]
Type=notify
ExecStart=/usr/local/bin/etcd --data-dir {{folder}} --listen-client-urls {{m1.client}} --advertise-client-urls {{m1.client}}

[Install]
WantedBy=multi-user.target
EOF
systemctl daemon-reload
systemctl enable --now etcd
etcdctl --endpoints={{m1.client}} put /{{key}} installed
