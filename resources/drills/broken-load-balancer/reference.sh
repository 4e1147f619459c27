ssh m4 'sed -i "s/^    mode http/    mode tcp/; s/:6433/:6443/; s#/ready\$#/readyz#; s/default-backend/default_backend/" /etc/haproxy/haproxy.cfg; systemctl restart haproxy'
until kubectl get --raw /readyz; do sleep 1; done
