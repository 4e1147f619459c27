# title: Old backups can be cleaned up later, since there are only a few so far
# fails: backups because /no old one has been deleted|or fewer/
# costs: The directory grows until the disk is full, and etcd usually shares that disk.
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
OnCalendar=*:*:0/10
AccuracySec=1s
Unit=etcd-backup.service

[Install]
WantedBy=timers.target
EOF
systemctl daemon-reload
systemctl enable --now etcd-backup.timer
until [ $(ls /var/backups/etcd | wc -l) -ge 1 ]; do sleep 1; done
