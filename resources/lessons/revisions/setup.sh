etcdctl put /app/color red
etcdctl put /app/shape round
etcdctl put /app/size large

# Like a real client, the worker registers again if it ever loses its lease.
cat > /usr/local/bin/worker <<'END'
#!/bin/bash
while true; do
  lease=$(etcdctl lease grant 5 | cut -d' ' -f2)
  etcdctl put /workers/1 alive --lease=$lease && etcdctl lease keep-alive $lease
  sleep 1
done
END
chmod +x /usr/local/bin/worker
cat > /etc/systemd/system/worker.service <<'END'
[Service]
ExecStart=/usr/local/bin/worker
END
systemctl daemon-reload
