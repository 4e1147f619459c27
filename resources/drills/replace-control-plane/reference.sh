# Find out what the cluster remembers of the old host. Kubernetes still has a node named {{victim}}.
kubectl get nodes
# kubeadm's etcd requires a client certificate. Set it once for the following commands.
export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
# etcd still lists {{victim}} too. `started` means only that the member has run at some time.
etcdctl member list -w table
# The member on {{victim}} does not respond. `kubeadm join` would not stop here, because it only checks that a majority is healthy.
etcdctl --endpoints=https://{{{{victim}}.address}}:2379 endpoint health
# Allow for slow responses, so that the membership change below does not time out with an unknown result.
export ETCDCTL_DIAL_TIMEOUT=30s ETCDCTL_COMMAND_TIMEOUT=30s
# Remove the old member by its ID, the first column of the list. The other two are a quorum, both before and after.
etcdctl member remove $(etcdctl member list | grep ', {{victim}},' | cut -d, -f1)
# Delete the old Node object, so that the host can register as a new node under the same name.
kubectl delete node {{victim}}
# A control-plane node needs the cluster's CA keys. This uploads them to a Secret for two hours, encrypted with the key in the last line of the output.
key=$(kubeadm init phase upload-certs --upload-certs | tail -1)
# Create a bootstrap token, and run the printed join command on {{victim}}. With a certificate key, it joins as a control-plane node and adds an etcd member.
ssh {{victim}} "$(kubeadm token create --print-join-command --certificate-key $key)"
# The repair is complete when the new node is `Ready`.
kubectl wait --for=condition=Ready node/{{victim}} --timeout=300s
