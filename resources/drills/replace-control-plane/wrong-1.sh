# title: Deleting the node also removes its etcd member
# fails: healthy because /{{victim}}/
# costs: Kubernetes does not track etcd membership. The join fails in the check-etcd phase, and leaves manifests and certificates behind that you must remove with kubeadm reset.
kubectl delete node {{victim}}
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
ssh {{victim}} "$(kubeadm token create --print-join-command --certificate-key $key)" || true
