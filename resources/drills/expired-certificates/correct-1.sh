# title: delete the expired certificate, let a kubeadm phase create it again, and stop the containers with crictl
cd /etc/kubernetes/pki
openssl x509 -checkend 0 -noout -in etcd/server.crt || { rm etcd/server.{crt,key}; kubeadm init phase certs etcd-server --config ../kubeadm-config.yaml; }
openssl x509 -checkend 0 -noout -in apiserver-etcd-client.crt || { rm apiserver-etcd-client.{crt,key}; kubeadm init phase certs apiserver-etcd-client --config ../kubeadm-config.yaml; }
crictl ps --name 'etcd|kube-apiserver' -q | xargs crictl stop
until echo '{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "{{ns}}"}}' | kubectl apply -f - 2> /dev/null; do sleep 0.5; done
