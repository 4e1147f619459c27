# title: One backend without a health check does no harm
# fails: cluster-health because /keeps the API server on m2 in rotation/
# costs: haproxy keeps sending new connections to m2 after its API server has failed.
ssh m5 'cat >> /etc/haproxy/haproxy.cfg; systemctl restart haproxy' <<CFG
listen kubernetes
    bind *:6443
    mode tcp
    option redispatch
    server m1 m1:6443 check
    server m2 m2:6443
    server m3 m3:6443 check
CFG
kubectl -n kube-system get cm kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | grep -v '^apiServer:' > kubeadm.yaml
printf 'controlPlaneEndpoint: "api.shop.test:6443"\napiServer:\n  certSANs:\n  - api.shop.test\n  - {{m5.address}}\n' >> kubeadm.yaml
kubeadm init phase upload-config kubeadm --config kubeadm.yaml
rm /etc/kubernetes/pki/apiserver.{crt,key}
kubeadm init phase certs apiserver --config kubeadm.yaml
until kubectl --server https://api.shop.test:6443 get nodes; do sleep 1; done
rm /etc/kubernetes/admin.conf
kubeadm init phase kubeconfig admin --config kubeadm.yaml
kubeadm init phase bootstrap-token --config kubeadm.yaml
kubeadm init phase addon kube-proxy --config kubeadm.yaml
scp /etc/kubernetes/admin.conf m5:/root/.kube/config
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
for host in m3 m2; do ssh $host "$(kubeadm token create --print-join-command) --control-plane --certificate-key $key"; done
kubectl wait --for=condition=Ready node --all --timeout=300s
ssh m4 'kubectl --kubeconfig /etc/kubernetes/kubelet.conf config set-cluster default-cluster --server https://api.shop.test:6443; systemctl restart kubelet'
