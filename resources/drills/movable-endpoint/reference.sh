# Install both programs on both hosts. Debian enables their units, but keepalived does not start without a configuration.
for host in m4 m5; do ssh $host 'apt-get install -y haproxy keepalived psmisc'; done
# Give m5 the configuration of the working load balancer. It listens on all addresses, so it will also answer at the virtual IP.
ssh m5 'cp /etc/haproxy/haproxy.cfg /root/haproxy.cfg.before'
ssh m4 'cat /etc/haproxy/haproxy.cfg' | ssh m5 'cat > /etc/haproxy/haproxy.cfg && haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
# Write keepalived's configuration. The script has no `weight`, so a host without HAProxy gives up the address, whatever its priority.
cat > /root/keepalived.conf <<CONF
global_defs {
    script_user root
    enable_script_security
}
vrrp_script haproxy_runs {
    script "/usr/bin/killall -0 haproxy"
    interval 1
    fall 2
}
vrrp_instance kubernetes {
    state BACKUP
    interface eth0
    virtual_router_id 51
    priority 150
    virtual_ipaddress {
        {{virtual-ip}}
    }
    track_script {
        haproxy_runs
    }
}
CONF
# Both hosts get the same file, except that m5 has a lower priority.
ssh m4 'cat > /etc/keepalived/keepalived.conf' < /root/keepalived.conf
sed 's/priority 150/priority 100/' /root/keepalived.conf | ssh m5 'cat > /etc/keepalived/keepalived.conf'
# Check the files, and start keepalived.
for host in m4 m5; do ssh $host 'keepalived -t && systemctl enable --now keepalived'; done
# m4 takes the address after about three seconds. Change no client until the address works.
until curl -skf https://{{virtual-ip}}:6443/readyz; do sleep 1; done
# Only m4 has the address. If m5 had it too, the hosts would not be hearing each other.
for host in m4 m5; do ssh $host ip -brief address show eth0; done
# Point the name at the address. The kubelets resolve it again when their present connections end.
for host in m1 m2 m3 m4 m5; do ssh $host "sed -i.before 's/.* api.shop.test$/{{virtual-ip}} api.shop.test/' /etc/hosts"; done
# kubectl now connects to the virtual IP.
kubectl get nodes
