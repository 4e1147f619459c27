# The lesson begins with one load balancer, and an address that was added by hand.
for host in m3 m2 m1; do
  ssh $host 'systemctl disable --now keepalived; rm /usr/lib/systemd/system/keepalived.service
    cd /etc/keepalived; mv keepalived.conf tracking.conf
    sed "/^vrrp_script/,/^$/d; /track_script/,/}/d" tracking.conf > keepalived.conf' 2> /dev/null
done
ip address add {{virtual-ip}} dev eth0
for host in m2 m3; do ssh $host 'systemctl disable --now haproxy; rm /usr/lib/systemd/system/haproxy.service' 2> /dev/null; done
for host in m1 m2 m3; do ssh $host systemctl daemon-reload; done
