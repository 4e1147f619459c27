# The lab's endpoint is m4:6443. Give the cluster a name instead, as `kubeadm init --control-plane-endpoint` would have.
edit='s#m4:6443#api.shop.test:6443#'
for host in m1 m2 m3 m4 m5; do ssh $host 'echo "{{m4.address}} api.shop.test" >> /etc/hosts'; done
for host in m1 m2 m3; do
  ssh $host 'rm /etc/kubernetes/pki/apiserver.{crt,key} && kubeadm init phase certs apiserver --control-plane-endpoint api.shop.test:6443 --apiserver-cert-extra-sans m4,localhost,127.0.0.1' > /dev/null
done
for host in m1 m2 m3; do drill retry kubectl --server https://$host:6443 --tls-server-name api.shop.test get --raw /readyz; done
for place in kube-public/cluster-info kube-system/kube-proxy kube-system/kubeadm-config; do
  drill retry sh -c "kubectl -n ${place%/*} get configmap ${place#*/} -o yaml | sed '$edit' | kubectl replace -f -"
done
for host in m1 m2 m3; do ssh $host "sed -i '$edit' /etc/kubernetes/*.conf /root/.kube/config"; done
for host in m4 m5; do ssh $host "sed -i '$edit' /etc/kubernetes/kubelet.conf && systemctl restart kubelet"; done
drill retry kubectl wait --for=condition=Ready node/m4 node/m5 --timeout=20s
