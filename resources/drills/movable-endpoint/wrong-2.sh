# title: Any negative weight moves the address
# fails: failover because /kubectl on m1 did not work within 15s.*still on m4/
# costs: The failed script lowers the owner's priority from 150 to 148, which is still higher than the backup's 100.
for host in m4 m5; do ssh $host 'apt-get install -y haproxy keepalived'; done
ssh m4 'cat /etc/haproxy/haproxy.cfg' | ssh m5 'cat > /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
for place in m4:51:150 m5:51:100; do
  IFS=: read -r host id priority <<< "$place"
  ssh $host 'cat > /etc/keepalived/keepalived.conf; systemctl start keepalived' <<CONF
vrrp_script haproxy {
    script "killall -0 haproxy"
    weight -2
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
