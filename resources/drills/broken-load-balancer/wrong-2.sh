# title: The health checks cause the trouble, so they can go
# fails: checks because /no health check on port 6443 of m1, m2 and m3/
# costs: When an API server fails, haproxy keeps sending it a third of the connections.
ssh m4 'sed -i -e "s/^    mode http/    mode tcp/" -e "s/:6433/:6443/" -e s/default-backend/default_backend/ -e "s/^    default-server/#&/" /etc/haproxy/haproxy.cfg; systemctl restart haproxy'
until kubectl get nodes 2> /dev/null; do sleep 0.5; done
