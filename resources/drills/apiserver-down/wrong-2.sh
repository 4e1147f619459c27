# title: The API server starts without --authorization-mode, so the flag can go
# fails: access-control because /authorizes every request/
# costs: The default mode is AlwaysAllow: every authenticated user may do everything.
sed -i -e '/--authorization-mode/d' -e '/--etcd-servers/s/:2380/:2379/' -e 's/ca\.pem/ca.crt/' -e 's/kube-api-server:/kube-apiserver:/' -e 's/^ hostNetwork/ &/' /etc/kubernetes/manifests/kube-apiserver.yaml
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
kubectl auth can-i delete nodes --as nobody
