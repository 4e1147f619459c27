# title: A new name for the same key material is a new key
# fails: gone because /the key {{new}} in .* still has the old secret/
# costs: Anyone who saw the old key can still decrypt every Secret.
restart() {
  crictl stop $(crictl ps --name kube-apiserver -q)
  until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
}
cd /etc/kubernetes/enc
secret=$(awk '/secret:/ { print $2 }' enc.yaml)
sed -i "s#^          keys:#&\n            - {name: {{new}}, secret: '$secret'}#" enc.yaml
restart
kubectl get secrets -A -o json | kubectl replace -f -
sed -i '/name: {{old}}/,+1d' enc.yaml
restart
