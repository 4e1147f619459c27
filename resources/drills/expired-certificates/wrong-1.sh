# title: kubectl fails, so the API server's certificate has expired
# fails: {{which}} because /expired/
# fails: ready because /fails its readiness check|no API server is running/
# costs: The renewed certificate was still valid for months. The one between the API server and etcd is still expired, and you spend the next hour checking kubeconfigs, firewalls and the load balancer.
kubeadm certs renew apiserver
mkdir -p /root/manifests
mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/manifests/
while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.5; done
mv /root/manifests/kube-apiserver.yaml /etc/kubernetes/manifests/
until crictl ps -a --name kube-apiserver -q | grep -q .; do sleep 0.5; done
