mv /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/edited.yaml
while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.2; done
sed -i 's#^    - --allow-privileged=true#&\n    - --audit-log-path=-#' /tmp/edited.yaml
case {{cause}} in
  port) sed -i '/--etcd-servers/s/:[0-9]*$/:2380/' /tmp/edited.yaml ;;
  flag) sed -i 's/--authorization-mode/&s/' /tmp/edited.yaml ;;
  file) sed -i '/--client-ca-file/s/ca.crt/ca.pem/' /tmp/edited.yaml ;;
  image) sed -i 's#io/kube-apiserver:#io/kube-api-server:#' /tmp/edited.yaml ;;
  yaml) sed -i 's/^  hostNetwork/ hostNetwork/' /tmp/edited.yaml ;;
esac
mv /tmp/edited.yaml /etc/kubernetes/manifests/kube-apiserver.yaml
