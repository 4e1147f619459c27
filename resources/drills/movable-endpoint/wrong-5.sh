# title: Only the usual owner needs a tracked script
# fails: failover because /after HAProxy on m5 was stopped.*still on m5/
# costs: With `nopreempt`, the backup keeps the address after a failover. It then also keeps it when its own HAProxy stops.
for host in m4 m5; do ssh $host 'apt-get install -y haproxy keepalived'; done
ssh m4 'cat /etc/haproxy/haproxy.cfg' | ssh m5 'cat > /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
for place in m4:51:150 m5:51:100; do
  IFS=: read -r host id priority <<< "$place"
  ssh $host 'cat > /etc/keepalived/keepalived.conf; systemctl start keepalived' <<CONF
vrrp_script haproxy {
    script "killall -0 haproxy"
}
vrrp_instance VI_1 {
    interface eth0
    nopreempt
    virtual_router_id $id
    priority $priority
    virtual_ipaddress {
        {{virtual-ip}}
    }
    track_script {
        $([ $host = m4 ] && echo haproxy)
    }
}
CONF
done
until curl -skf https://{{virtual-ip}}:6443/readyz; do sleep 1; done
for host in m1 m2 m3 m4 m5; do ssh $host "sed -i 's/.* api.shop.test$/{{virtual-ip}} api.shop.test/' /etc/hosts"; done
