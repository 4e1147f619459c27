for host in m1 m2 m3; do drill expire $host /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver-kubelet-client.crt; done
for host in m1 m2 m3; do ssh $host 'crictl stop $(crictl ps --name kube-apiserver -q); until kubectl get nodes 2>&1 | grep -q expired; do sleep 0.5; done' > /dev/null; done
