# title: write a new configuration with one listen section, other names and TCP health checks
cat > /tmp/haproxy.cfg <<CFG
defaults
    mode tcp
    timeout connect 10s
    timeout client 1h
    timeout server 1h

listen control-plane
    bind {{m4.address}}:6443
    balance leastconn
    server cp-c {{m3.address}}:6443 check inter 1s
    server cp-b {{m2.address}}:6443 check inter 1s
    server cp-a {{m1.address}}:6443 check inter 1s
CFG
scp /tmp/haproxy.cfg m4:/etc/haproxy/haproxy.cfg
ssh m4 'haproxy -c -f /etc/haproxy/haproxy.cfg && service haproxy restart'
until kubectl get nodes 2> /dev/null; do sleep 0.5; done
