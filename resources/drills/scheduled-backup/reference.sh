cat > /usr/local/bin/check-backup <<'EOF'
#!/bin/bash
# restores a snapshot into a scratch directory, without affecting the running etcd
scratch=$(mktemp -d)
etcdutl snapshot restore "$1" --data-dir "$scratch/try"
code=$?
rm -rf "$scratch"
exit $code
EOF
cat > /usr/local/bin/backup-etcd <<'EOF'
#!/bin/bash
set -e
folder=/var/backups/etcd
mkdir -p $folder /var/backups/new
file=$(date +%Y%m%d-%H%M%S).db
etcdctl snapshot save /var/backups/new/$file
check-backup /var/backups/new/$file
mv /var/backups/new/$file $folder/$file
ls -t $folder/*.db | tail -n +{{most}} | tail -n +2 | xargs -r rm
EOF
chmod +x /usr/local/bin/check-backup /usr/local/bin/backup-etcd
cat > /etc/systemd/system/etcd-backup.service <<'EOF'
[Unit]
Description=Verified snapshot of etcd
After=etcd.service

[Service]
Type=oneshot
ExecStart=/usr/local/bin/backup-etcd
EOF
cat > /etc/systemd/system/etcd-backup.timer <<'EOF'
[Unit]
Description=Snapshot of etcd every ten seconds

[Timer]
OnActiveSec=1
OnUnitActiveSec=10

[Install]
WantedBy=timers.target
EOF
systemctl daemon-reload
systemctl enable --now etcd-backup.timer
# wait until the first snapshot has been rotated out
until first=$(ls /var/backups/etcd 2> /dev/null | head -1); [ -n "$first" ]; do sleep 1; done
while [ -e /var/backups/etcd/$first ]; do sleep 1; done
systemctl list-timers
