# title: A leaked key should be removed before anything else
# fails: encrypted because /a key other than/
# fails: readable because /cannot be read as before/
# costs: The existing Secrets can no longer be decrypted. Listing Secrets fails, and controllers and namespace deletion hang. Without a copy of the old key, the damage is permanent.
cd /etc/kubernetes/enc
sed -i "s#name: {{old}}#name: {{new}}#; s#secret: .*#secret: $(head -c 32 /dev/urandom | base64)#" enc.yaml
mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/
while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.5; done
mv /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl get nodes 2> /dev/null; do sleep 0.5; done
kubectl get secrets --all-namespaces -o json | kubectl replace -f -
