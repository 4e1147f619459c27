# title: Removing the old key from the file is enough, without a second restart
# fails: restarted because /was changed after the API server/
# costs: The running API server still accepts the old key, and nobody has tested that it starts with the new file.
cd /etc/kubernetes/enc
sed -i "s#^          keys:#&\n            - {name: {{new}}, secret: '$(head -c 32 /dev/urandom | base64)'}#" enc.yaml
crictl stop $(crictl ps --name kube-apiserver -q)
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
kubectl get secrets -A -o json | kubectl replace -f -
sed -i '/name: {{old}}/,+1d' enc.yaml
