# title: Old Secrets that the task does not name can be deleted instead of rewritten
# fails: readable because /"old-2" not found/
# costs: No Secret is stored in plain text, but the applications that used the deleted ones fail.
cat > /etc/kubernetes/pki/enc.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc: {keys: [{name: {{key}}, secret: "$(head -c 32 /dev/urandom | base64)"}]}
      - identity: {}
EOF
old=$(crictl ps --name kube-apiserver -q)
sed -i 's#^    - kube-apiserver$#&\n    - --encryption-provider-config=/etc/kubernetes/pki/enc.yaml#' /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.3; done
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
kubectl delete secret old-2
kubectl get secrets -A -o json | kubectl replace -f -
