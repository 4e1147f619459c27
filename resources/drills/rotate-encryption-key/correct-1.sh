# title: a second provider of another type in a new file, which the manifest then names; the old file is deleted
restart() {
  old=$(crictl ps --name kube-apiserver -q)
  "$@"
  while crictl ps -q | grep -q $old; do sleep 0.3; done
  until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
}
cd /etc/kubernetes/enc
sed "s#^    providers:#&\n      - secretbox: {keys: [{name: {{new}}, secret: '$(openssl rand -base64 32)'}]}#" enc.yaml > rotated.yaml
restart sed -i s#enc/enc.yaml#enc/rotated.yaml# ../manifests/kube-apiserver.yaml
kubectl get secrets -A -o yaml | kubectl replace -f -
sed -i '/- aescbc:/,$d' rotated.yaml
rm enc.yaml
restart eval 'crictl stop $old'
