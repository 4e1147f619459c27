# The API server reads the configuration at startup, so you will restart it twice. This function moves its manifest out, waits until the container is gone, moves the manifest back, and waits until Secrets can be read.
restart() {
  mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/
  while crictl ps --name kube-apiserver -q | grep -q .; do sleep 0.5; done
  mv /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/
  until kubectl get secrets -A 2> /dev/null; do sleep 0.5; done
}
# Work in the directory of the encryption configuration.
cd /etc/kubernetes/enc
# Keep a copy of the old key. You need it to undo a mistake, and to read Secrets in older snapshots.
cp enc.yaml /root/enc.before.yaml
# Insert `{{new}}` as the first key, which encrypts new writes. `{{old}}` stays in second place, to decrypt the existing Secrets.
sed -i "s#^          keys:#&\n            - name: {{new}}\n              secret: $(head -c 32 /dev/urandom | base64)#" enc.yaml
# Load both keys before you rewrite anything.
restart
# Write every Secret back once, which encrypts it with `{{new}}`.
kubectl get secrets --all-namespaces -o json | kubectl replace -f -
# No stored Secret needs `{{old}}` now, so delete its two lines, `name` and `secret`.
sed -i '/name: {{old}}/,+1d' enc.yaml
# Restart with only the new key. If the Secrets can still be listed, none was missed.
restart
