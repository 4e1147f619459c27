# title: Deleting the node also removes its etcd member
# fails: healthy because /{{victim}}/
# costs: Kubernetes does not track etcd membership. The join starts the old member without its data, and then waits for an API server that has no working etcd.
kubectl delete node {{victim}}
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
ssh {{victim}} "timeout 40 $(kubeadm token create --print-join-command --certificate-key $key)" || true
