case {{cause}} in
  port) sed -i '/--etcd-servers/s/:2380/:2379/' /etc/kubernetes/manifests/kube-apiserver.yaml ;;
  flag) sed -i 's/--authorization-modes/--authorization-mode/' /etc/kubernetes/manifests/kube-apiserver.yaml ;;
  file) sed -i '/--client-ca-file/s/ca.pem/ca.crt/' /etc/kubernetes/manifests/kube-apiserver.yaml ;;
  image) sed -i 's/kube-api-server:/kube-apiserver:/' /etc/kubernetes/manifests/kube-apiserver.yaml ;;
  yaml) sed -i 's/^ hostNetwork/  hostNetwork/' /etc/kubernetes/manifests/kube-apiserver.yaml ;;
esac
until kubectl get --raw /readyz --request-timeout 3s; do sleep 1; done
