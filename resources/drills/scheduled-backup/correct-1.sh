# title: Verify the snapshot's SHA-256 directly, and use a calendar timer, other names, and keep only three
cat > /usr/local/bin/check-backup <<'EOF'
#!/bin/bash
# a snapshot ends with the SHA-256 of everything before it
[ -s "$1" ] || exit 2
[ "$(head -c -32 "$1" | sha256sum | cut -d' ' -f1)" = "$(tail -c 32 "$1" | xxd -p -c 32)" ]
EOF
cat > /usr/local/bin/take-snapshot <<'EOF'
#!/bin/bash
set -e
etcdctl snapshot save /tmp/next.snap
/usr/local/bin/check-backup /tmp/next.snap
cd /var/backups/etcd/
ls -t | tail -n +3 | xargs -r rm
mv /tmp/next.snap "$(date +%FT%H-%M-%S).snap"
EOF
chmod 755 /usr/local/bin/check-backup /usr/local/bin/take-snapshot
mkdir -p /var/backups/etcd
cat > /etc/systemd/system/snapshot.service <<EOF
[Service]
Type=oneshot
ExecStart=/usr/local/bin/take-snapshot
EOF
cat > /etc/systemd/system/etcd-backup.timer <<EOF
[Timer]
OnCalendar=*:*:0/10
AccuracySec=1s
Unit=snapshot.service

[Install]
WantedBy=timers.target
EOF
systemctl daemon-reload
systemctl enable --now etcd-backup.timer
until first=$(ls /var/backups/etcd 2> /dev/null | head -1); [ -n "$first" ]; do sleep 1; done
while [ -e /var/backups/etcd/$first ]; do sleep 1; done
