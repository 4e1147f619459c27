# "Creating Highly Available Clusters with kubeadm", stacked: m1 to m3 are control planes, m4 is a worker, m5 the load balancer.
set -e
address() { getent hosts "$1" | awk '{print $1}'; }
for host in m1 m2 m3 m4; do ssh $host "echo '$(address m5) cluster-endpoint' >> /etc/hosts"; done
ssh m5 'apt-get install -y haproxy'
ssh m5 'cat > /etc/haproxy/haproxy.cfg' <<CFG
global
    log stdout format raw local0
    daemon
defaults
    mode                    http
    log                     global
    option                  httplog
    option                  redispatch
    retries                 1
    timeout connect         5s
    timeout client          35s
    timeout server          35s
    timeout check           10s
frontend apiserver
    bind *:6443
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
    default-server inter 500
    server m1 $(address m1):6443 check verify none
    server m2 $(address m2):6443 check verify none
    server m3 $(address m3):6443 check verify none
CFG
ssh m5 'haproxy -c -f /etc/haproxy/haproxy.cfg && systemctl restart haproxy'
nc -zv -w 2 $(address m5) 6443

sudo kubeadm init --control-plane-endpoint "cluster-endpoint:6443" --upload-certs --pod-network-cidr 10.244.0.0/16 | tee init.txt
mkdir -p $HOME/.kube
sudo cp -i /etc/kubernetes/admin.conf $HOME/.kube/config
sudo chown $(id -u):$(id -g) $HOME/.kube/config
kubectl get nodes > before-network.txt
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
kubectl get pod -n kube-system

grep -A2 '^  kubeadm join' init.txt | ssh m2
grep -A2 '^  kubeadm join' init.txt | ssh m3
kubectl -n kube-system rollout restart deployment coredns
grep -A1 '^kubeadm join' init.txt | ssh m4
# a worker's join can return before its kubelet has registered the node
until kubectl get node m4; do sleep 0.2; done
kubectl wait --for=condition=Ready node --all --timeout=120s
