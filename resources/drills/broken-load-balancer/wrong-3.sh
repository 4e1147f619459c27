# title: One working API server behind the load balancer is enough
# fails: all because /no connections to port 6443 of m2 and m3/
# costs: The cluster is unreachable again as soon as the API server of m1 fails.
ssh m4 'sed -i -e "s/^    mode http/    mode tcp/" -e "s/:6433/:6443/" -e s/default-backend/default_backend/ -e "s#/ready\$#/readyz#" -e "s/^    server m[23]/#&/" /etc/haproxy/haproxy.cfg; systemctl restart haproxy'
until kubectl get nodes 2> /dev/null; do sleep 0.5; done
