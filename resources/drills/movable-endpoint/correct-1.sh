# The address is on m5 and stays where it is after a failover. The hosts use unicast and a password.
for host in m4 m5; do
  ssh $host 'apt-get install -y haproxy keepalived; useradd -r keepalived_script'
  ssh $host 'cat > /usr/local/bin/check-api; chmod 755 /usr/local/bin/check-api' <<'SCRIPT'
#!/bin/sh
curl -sfk --max-time 2 https://localhost:6443/healthz -o /dev/null
SCRIPT
done
scp m4:/etc/haproxy/haproxy.cfg /tmp/ && scp /tmp/haproxy.cfg m5:/etc/haproxy/ && ssh m5 systemctl reload haproxy
for place in m5:{{m5.address}}:{{m4.address}} m4:{{m4.address}}:{{m5.address}}; do
  IFS=: read -r host own peer <<< "$place"
  ssh $host 'cat > /etc/keepalived/keepalived.conf; systemctl restart keepalived' <<CONF
global_defs {
  enable_script_security
}
vrrp_script api {
  script /usr/local/bin/check-api
  interval 3
  fall 2
}
vrrp_instance API {
  state BACKUP
  nopreempt
  interface eth0
  virtual_router_id 7
  unicast_src_ip $own
  unicast_peer { $peer }
  authentication {
    auth_type PASS
    auth_pass shop
  }
  virtual_ipaddress { {{virtual-ip}}/24 dev eth0 }
  track_script { api }
}
CONF
  until ping -c 1 {{virtual-ip}}; do sleep 1; done
done
until curl -skf https://{{virtual-ip}}:6443/readyz; do sleep 1; done
for host in m1 m2 m3 m4 m5; do ssh $host "sed -i 's/.* api.shop.test$/{{virtual-ip}} api.shop.test/' /etc/hosts"; done
