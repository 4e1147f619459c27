# title: regenerate the manifest with kubeadm, then add the audit log again
kubeadm init phase control-plane apiserver --config /etc/kubernetes/kubeadm-config.yaml
sed -i 's#^    - --tls-private-key-file=.*#&\n    - "--audit-log-path"\n    - "-"#' /etc/kubernetes/manifests/kube-apiserver.yaml
until pgrep -f audit-log-path > /dev/null && kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
