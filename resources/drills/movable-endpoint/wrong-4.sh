# title: A running keepalived is enough for the backup
# fails: failover because /after HAProxy on m4 was stopped.*No host has/
# costs: A disabled unit does not start after a reboot. Nothing shows the loss of the backup until the owner fails.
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
    virtual_router_id $id
    priority $priority
    virtual_ipaddress {
        {{virtual-ip}}
    }
    track_script {
        haproxy
    }
}
CONF
done
until curl -skf https://{{virtual-ip}}:6443/readyz; do sleep 1; done
for host in m1 m2 m3 m4 m5; do ssh $host "sed -i 's/.* api.shop.test$/{{virtual-ip}} api.shop.test/' /etc/hosts"; done
ssh m5 systemctl disable keepalived
