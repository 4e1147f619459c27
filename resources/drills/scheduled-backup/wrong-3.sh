# title: A service that works when started by hand proves that its timer works
# fails: timer because /it should fire every 10s/
# costs: The timer fires once a day, so up to a day of writes is in no backup.
cat > /usr/local/bin/check-backup <<'EOF'
#!/bin/bash
# a snapshot ends with the SHA-256 of everything before it
[ -s "$1" ] || exit 2
[ "$(head -c -32 "$1" | sha256sum | cut -d' ' -f1)" = "$(tail -c 32 "$1" | xxd -p -c 32)" ]
EOF
cat > /usr/local/bin/take-snapshot <<'EOF'
#!/bin/bash
set -e
etcdctl snapshot save /tmp/next.db
/usr/local/bin/check-backup /tmp/next.db
cd /var/backups/etcd/
ls -t | tail -n +{{most}} | xargs -r rm
mv /tmp/next.db "$(date +%FT%H-%M-%S).db"
EOF
chmod 755 /usr/local/bin/check-backup /usr/local/bin/take-snapshot
mkdir -p /var/backups/etcd
cat > /etc/systemd/system/etcd-backup.service <<EOF
[Service]
Type=oneshot
ExecStart=/usr/local/bin/take-snapshot
EOF
cat > /etc/systemd/system/etcd-backup.timer <<EOF
[Timer]
OnCalendar=daily
AccuracySec=1s
Unit=etcd-backup.service

[Install]
WantedBy=timers.target
EOF
systemctl daemon-reload
systemctl enable --now etcd-backup.timer
for n in 1 2 3; do systemctl start etcd-backup.service; sleep 1; done
