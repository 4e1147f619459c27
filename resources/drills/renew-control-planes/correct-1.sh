# title: renew only the two expired certificates, m3 first, and restart by moving the manifest
for host in m3 m2 m1; do
  ssh $host 'kubeadm certs renew apiserver-kubelet-client; kubeadm certs renew apiserver
    mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/
    while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.3; done
    mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/'
done
for host in m3 m2 m1; do ssh $host 'until kubectl get nodes 2> /dev/null; do sleep 0.5; done'; done
