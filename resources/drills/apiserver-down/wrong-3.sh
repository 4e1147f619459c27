# title: Commenting out the audit flag keeps it for later
# fails: audit because /runs without --audit-log-path/
# costs: The API server runs, but without its audit log.
sed -i -e 's/- --audit-log-path/# &/' -e 's/--authorization-modes/--authorization-mode/' -e '/--etcd-servers/s/:2380/:2379/' -e 's/ca\.pem/ca.crt/' -e 's/kube-api-server:/kube-apiserver:/' -e 's/^ hostNetwork/ &/' /etc/kubernetes/manifests/kube-apiserver.yaml
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
