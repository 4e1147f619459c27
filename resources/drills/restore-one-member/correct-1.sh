# title: Stop etcd first, restore with a revision bump, and move the settings to a drop-in, with a trailing slash
service kube-apiserver stop
service etcd stop
cd /var/lib
etcdutl snapshot restore ~/nightly.db --data-dir ./etcd-restored/ --bump-revision 1000000 --mark-compacted --name m1 --initial-cluster {{cluster}} --initial-advertise-peer-urls {{m1.peer}}
mkdir -p /etc/systemd/system/etcd.service.d
cat > /etc/systemd/system/etcd.service.d/restored.conf <<EOF
[Service]
ExecStart=
ExecStart=/usr/local/bin/etcd --name m1 --data-dir /var/lib/etcd-restored/ --listen-client-urls {{m1.client}} --advertise-client-urls {{m1.client}} --listen-peer-urls {{m1.peer}}
EOF
systemctl daemon-reload
service etcd start
service kube-apiserver start
