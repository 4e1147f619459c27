ssh m4 'apt-get install -y haproxy'
ssh m4 'cat >> /etc/haproxy/haproxy.cfg' <<CFG

frontend kubernetes
    bind *:6443
    mode tcp
    default_backend apiservers

backend apiservers
    mode tcp
    option httpchk GET /readyz
    timeout check 10s
    default-server check check-ssl verify none inter 1s
    server m1 {{m1.address}}:6443
    server m2 {{m2.address}}:6443
    server m3 {{m3.address}}:6443
CFG
ssh m4 systemctl restart haproxy
kubeadm init --control-plane-endpoint {{m4.address}}:6443 --upload-certs --pod-network-cidr 10.244.0.0/16 | tee init.txt
export KUBECONFIG=/etc/kubernetes/admin.conf
kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
for host in m2 m3; do grep -A2 '^  kubeadm join' init.txt | ssh $host; done
kubectl wait --for=condition=Ready node --all --timeout=120s
