# title: Extract straight into /usr/local/bin, and configure etcd through an environment file with a trailing slash
tar -xzf /opt/etcd-v3.7.4-linux-amd64.tar.gz -C /usr/local/bin --strip-components=1
mkdir -p /etc/default
cat > /etc/default/etcd <<EOF
ETCD_NAME=single
ETCD_DATA_DIR={{folder}}/
ETCD_LISTEN_CLIENT_URLS=http://localhost:2379,{{m1.client}}
ETCD_ADVERTISE_CLIENT_URLS={{m1.client}}
ETCD_LISTEN_PEER_URLS={{m1.peer}}
ETCD_INITIAL_ADVERTISE_PEER_URLS={{m1.peer}}
ETCD_INITIAL_CLUSTER=single={{m1.peer}}
EOF
cat > /etc/systemd/system/etcd.service <<EOF
[Service]
EnvironmentFile=/etc/default/etcd
ExecStart=/usr/local/bin/etcd

[Install]
WantedBy=multi-user.target
EOF
systemctl daemon-reload
systemctl start etcd.service
until etcdctl put /{{key}} installed; do sleep 0.5; done
systemctl enable etcd.service
