# title: keepalived moves the address when the load balancer fails
# fails: failover because /after HAProxy on m4 was stopped, kubectl on m1 did not work within 15s.*still on m4/
# costs: Without a tracked script, keepalived only notices the loss of a host. The address stays on a host that refuses every connection.
for host in m4 m5; do ssh $host 'apt-get install -y haproxy keepalived'; done
ssh m4 'cat /etc/haproxy/haproxy.cfg' | ssh m5 'cat > /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
for place in m4:51:150 m5:51:100; do
  IFS=: read -r host id priority <<< "$place"
  ssh $host 'cat > /etc/keepalived/keepalived.conf; systemctl start keepalived' <<CONF
vrrp_instance VI_1 {
    interface eth0
    virtual_router_id $id
    priority $priority
    virtual_ipaddress {
        {{virtual-ip}}
    }
}
CONF
done
until curl -skf https://{{virtual-ip}}:6443/readyz; do sleep 1; done
for host in m1 m2 m3 m4 m5; do ssh $host "sed -i 's/.* api.shop.test$/{{virtual-ip}} api.shop.test/' /etc/hosts"; done
