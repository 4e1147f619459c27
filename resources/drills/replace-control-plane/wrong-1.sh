# title: Deleting the node takes its member with it
# fails: healthy because /{{victim}}/
# costs: Kubernetes knows nothing of etcd's members. The join stops at check-etcd, and leaves manifests and certificates behind that want a kubeadm reset.
kubectl delete node {{victim}}
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
ssh {{victim}} "$(kubeadm token create --print-join-command --certificate-key $key)" || true
