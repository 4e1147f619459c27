# The release archive contains ready-to-run binaries, in a directory named after the release.
tar -xzf /opt/etcd-v3.7.4-linux-amd64.tar.gz -C /opt
# Put them on the `PATH`: `etcd` is the server, `etcdctl` its client, and `etcdutl` works on its files.
cp /opt/etcd-v3.7.4-linux-amd64/etcd /opt/etcd-v3.7.4-linux-amd64/etcdctl /opt/etcd-v3.7.4-linux-amd64/etcdutl /usr/local/bin/
# Make sure that they are executable, or systemd fails with `status=203/EXEC`.
chmod +x /usr/local/bin/etcd /usr/local/bin/etcdctl /usr/local/bin/etcdutl
# Each listen URL has an advertise URL, and `--initial-cluster` must repeat the member's name and peer URL. `Type=notify` makes systemd wait until etcd is ready, and `[Install]` lets you enable the unit.
cat > /etc/systemd/system/etcd.service <<'EOF'
[Unit]
Description=etcd
After=network-online.target

[Service]
Type=notify
ExecStart=/usr/local/bin/etcd --name m1 --data-dir {{folder}} --listen-client-urls {{m1.client}} --advertise-client-urls {{m1.client}} --listen-peer-urls {{m1.peer}} --initial-advertise-peer-urls {{m1.peer}} --initial-cluster m1={{m1.peer}}
Restart=on-failure

[Install]
WantedBy=multi-user.target
EOF
# Have systemd read the new unit file.
systemctl daemon-reload
# `enable` starts etcd at every boot, and `--now` also starts it at once. Wait until it answers a health check.
systemctl enable --now etcd
until etcdctl endpoint health; do sleep 0.5; done
# A single member is its own majority, so it accepts writes.
etcdctl put /{{key}} installed
