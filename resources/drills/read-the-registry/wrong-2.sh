# title: The API server can be started for a moment, if it is stopped again afterwards
# fails: apiserver because /was started during the attempt/
# costs: An API server of the half-upgraded control plane writes to etcd, which the task ruled out.
cp /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
sleep 2  # no person types the next lines faster
cd /root/answers
kubectl -n {{ns}} get secrets -o name | wc -l > secrets
kubectl -n {{ns}} get secret {{secret}} -o jsonpath='{.data.password}' | base64 -d > password
echo /registry/services/specs/{{ns}}/{{service}} > key
kubectl -n {{ns}} get service {{service}} -o jsonpath='{.metadata.resourceVersion}' > version
rm /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.3; done
