# title: Each host needs a router ID of its own
# fails: owner because /is on m4 and m5/
# costs: Hosts with different router IDs ignore each other, so both take the address. Clients reach whichever host announced it last.
for host in m4 m5; do ssh $host 'apt-get install -y haproxy keepalived'; done
ssh m4 'cat /etc/haproxy/haproxy.cfg' | ssh m5 'cat > /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
for place in m4:51:150 m5:52:100; do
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
for host in m4 m5; do until ssh $host ip address | grep -qwF {{virtual-ip}}; do sleep 1; done; done
