# title: kubectl complains about the serving certificate, so only that one needs renewing
# fails: year because /apiserver-kubelet-client.crt on m1/
# fails: kubelets because /cannot reach a kubelet/
# costs: kubectl get works, but kubectl logs and kubectl exec fail: the kubelets reject the API server's client certificate.
for host in m1 m2 m3; do ssh $host 'kubeadm certs renew apiserver; crictl stop $(crictl ps --name kube-apiserver -q)'; done
for host in m1 m2 m3; do ssh $host 'until kubectl get nodes 2> /dev/null; do sleep 0.5; done'; done
