# title: a JSON configuration in a directory that is already mounted; ConfigMaps too; rewritten by an annotation
jq -n --arg secret "$(openssl rand -base64 32)" '{apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration",
  resources: [{resources: ["configmaps", "secrets"], providers: [{aescbc: {keys: [{name: "{{key}}", secret: $secret}]}}, {identity: {}}]}]}' > /etc/kubernetes/pki/at-rest.json
old=$(crictl ps --name kube-apiserver -q)
sed -i 's#^    - kube-apiserver$#&\n    - --encryption-provider-config\n    - /etc/kubernetes/pki/at-rest.json#' /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.3; done
until kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
for ns in $(kubectl get secrets -A -o jsonpath='{.items[*].metadata.namespace}' | tr ' ' '\n' | sort -u); do kubectl -n $ns annotate secrets --all encrypted=yes; done
