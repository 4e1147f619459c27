# kubeadm's "High Availability Considerations", with its placeholders filled in. m1 to m3 are control planes, and m4 is a worker.
# OPTION is 1 for services on the operating system, or 2 for static pods.
set -e
address() { getent hosts "$1" | awk '{print $1}'; }
APISERVER_VIP=$(address m1 | cut -d . -f 1-3).100 APISERVER_DEST_PORT=8443 APISERVER_SRC_PORT=6443
INTERFACE=eth0 ROUTER_ID=51 AUTH_PASS=42
for host in m1 m2 m3 m4; do ssh $host "echo '$APISERVER_VIP vip.mycluster.local' >> /etc/hosts"; done

for host in m1 m2 m3; do
  if [ $host = m1 ]; then STATE=MASTER PRIORITY=101; else STATE=BACKUP PRIORITY=100; fi
  [ $OPTION = 2 ] || ssh $host 'dnf install -y haproxy keepalived'
  ssh $host 'mkdir -p /etc/keepalived /etc/haproxy /etc/kubernetes/manifests'
  ssh $host 'cat > /etc/keepalived/keepalived.conf' <<END
! /etc/keepalived/keepalived.conf
! Configuration File for keepalived
global_defs {
    router_id LVS_DEVEL
}
vrrp_script check_apiserver {
  script "/etc/keepalived/check_apiserver.sh"
  interval 3
  weight -2
  fall 10
  rise 2
}

vrrp_instance VI_1 {
    state ${STATE}
    interface ${INTERFACE}
    virtual_router_id ${ROUTER_ID}
    priority ${PRIORITY}
    authentication {
        auth_type PASS
        auth_pass ${AUTH_PASS}
    }
    virtual_ipaddress {
        ${APISERVER_VIP}
    }
    track_script {
        check_apiserver
    }
}
END
  ssh $host 'cat > /etc/keepalived/check_apiserver.sh; chmod +x /etc/keepalived/check_apiserver.sh' <<END
#!/bin/sh

errorExit() {
    echo "*** \$*" 1>&2
    exit 1
}

curl -sfk --max-time 2 https://localhost:${APISERVER_DEST_PORT}/healthz -o /dev/null || errorExit "Error GET https://localhost:${APISERVER_DEST_PORT}/healthz"
END
  ssh $host 'cat > /etc/haproxy/haproxy.cfg' <<END
global
    log stdout format raw local0
    daemon
defaults
    mode                    http
    log                     global
    option                  httplog
    option                  dontlognull
    option http-server-close
    option forwardfor       except 127.0.0.0/8
    option                  redispatch
    retries                 1
    timeout http-request    10s
    timeout queue           20s
    timeout connect         5s
    timeout client          35s
    timeout server          35s
    timeout http-keep-alive 10s
    timeout check           10s
frontend apiserver
    bind *:${APISERVER_DEST_PORT}
    mode tcp
    option tcplog
    default_backend apiserverbackend
backend apiserverbackend
    option httpchk

    http-check connect ssl
    http-check send meth GET uri /healthz
    http-check expect status 200

    mode tcp
    balance     roundrobin

    server m1 $(address m1):${APISERVER_SRC_PORT} check verify none
    server m2 $(address m2):${APISERVER_SRC_PORT} check verify none
    server m3 $(address m3):${APISERVER_SRC_PORT} check verify none
END
  if [ $OPTION = 1 ]; then
    ssh $host 'systemctl enable haproxy --now; systemctl enable keepalived --now'
    continue
  fi
  ssh $host 'cat > /etc/kubernetes/manifests/keepalived.yaml' <<END
apiVersion: v1
kind: Pod
metadata:
  creationTimestamp: null
  name: keepalived
  namespace: kube-system
spec:
  containers:
  - image: osixia/keepalived:2.0.20
    name: keepalived
    resources: {}
    securityContext:
      capabilities:
        add:
        - NET_ADMIN
        - NET_BROADCAST
        - NET_RAW
    volumeMounts:
    - mountPath: /usr/local/etc/keepalived/keepalived.conf
      name: config
    - mountPath: /etc/keepalived/check_apiserver.sh
      name: check
  hostNetwork: true
  volumes:
  - hostPath:
      path: /etc/keepalived/keepalived.conf
    name: config
  - hostPath:
      path: /etc/keepalived/check_apiserver.sh
    name: check
status: {}
END
  ssh $host 'cat > /etc/kubernetes/manifests/haproxy.yaml' <<END
apiVersion: v1
kind: Pod
metadata:
  name: haproxy
  namespace: kube-system
spec:
  containers:
  - image: haproxy:2.8
    name: haproxy
    livenessProbe:
      failureThreshold: 8
      httpGet:
        host: localhost
        path: /healthz
        port: ${APISERVER_DEST_PORT}
        scheme: HTTPS
    volumeMounts:
    - mountPath: /usr/local/etc/haproxy/haproxy.cfg
      name: haproxyconf
      readOnly: true
  hostNetwork: true
  volumes:
  - hostPath:
      path: /etc/haproxy/haproxy.cfg
      type: FileOrCreate
    name: haproxyconf
status: {}
END
done

kubeadm init --control-plane-endpoint vip.mycluster.local:8443 --upload-certs --pod-network-cidr 10.244.0.0/16 > init.txt
export KUBECONFIG=/etc/kubernetes/admin.conf
# kubeadm uses this host's own API server, and can finish before the address and the health checks are ready.
until kubectl get nodes; do sleep 0.5; done
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
grep -A2 '^  kubeadm join' init.txt | ssh m2
grep -A2 '^  kubeadm join' init.txt | ssh m3
grep -A1 '^kubeadm join' init.txt | ssh m4
# a worker's join can return before its kubelet has registered the node
until kubectl get node m4; do sleep 0.2; done
kubectl wait --for=condition=Ready node --all --timeout=120s
