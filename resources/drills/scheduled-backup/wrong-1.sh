# title: A copy of the database file is a backup, and snapshot status verifies it
# fails: proof because /accepts a copy of {{bad}}.db/
# fails: backups because /cannot be restored/
# costs: Each copy is taken while the database is being written, without the WAL and without a digest that would reveal damage. The status of every copy looks fine until you need to restore one.
printf '#!/bin/bash\nexec etcdutl snapshot status "$1"\n' > /usr/local/bin/check-backup
cat > /usr/local/bin/backup-etcd <<'EOF'
#!/bin/bash
mkdir -p /var/backups/etcd
file=/var/backups/etcd/$(date +%H%M%S).db
cp /var/lib/etcd/member/snap/db $file
check-backup $file
ls -t /var/backups/etcd/*.db | tail -n +{{most}} | xargs -r rm
EOF
chmod +x /usr/local/bin/check-backup /usr/local/bin/backup-etcd
printf '[Service]\nType=oneshot\nExecStart=/usr/local/bin/backup-etcd\n' > /etc/systemd/system/etcd-backup.service
printf '[Timer]\nOnActiveSec=1\nOnUnitActiveSec=10\n[Install]\nWantedBy=timers.target\n' > /etc/systemd/system/etcd-backup.timer
systemctl daemon-reload
systemctl enable --now etcd-backup.timer
until [ $(ls /var/backups/etcd 2> /dev/null | wc -l) -ge 1 ]; do sleep 1; done
