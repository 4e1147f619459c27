for kind in pods services configmaps; do drill retry etcdctl put /registry/shop/$kind {{value}} > /dev/null; done
drill mark shop /registry/shop/
systemctl start kube-apiserver
cat > /root/mistake.sh <<'EOF'
#!/bin/sh
# cleans up old keys
etcdctl del --prefix /registry/shop/ > /dev/null && touch /root/.tidied
EOF
chmod +x /root/mistake.sh
