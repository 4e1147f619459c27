# title: The identity provider must come first, so that old Secrets can still be read
# fails: encrypted because /values are not encrypted/
# fails: configured because /new Secrets are not encrypted/
# costs: The first provider is used for writing, and identity writes plain text. Everything works and every Secret was rewritten, but none is encrypted.
mkdir -p /etc/kubernetes/enc
cat > /etc/kubernetes/enc/enc.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - identity: {}
      - aescbc:
          keys:
            - name: {{key}}
              secret: $(head -c 32 /dev/urandom | base64)
EOF
cp /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/new.yaml
sed -i 's#^    - --etcd-servers=.*#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' /tmp/new.yaml
sed -i 's#^    volumeMounts:#&\n    - mountPath: /etc/kubernetes/enc\n      name: enc\n      readOnly: true#' /tmp/new.yaml
sed -i 's#^  volumes:#&\n  - hostPath:\n      path: /etc/kubernetes/enc\n      type: DirectoryOrCreate\n    name: enc#' /tmp/new.yaml
old=$(crictl ps --name kube-apiserver -q)
cp /tmp/new.yaml /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.5; done
until kubectl get secrets -A 2> /dev/null; do sleep 0.5; done
kubectl get secrets --all-namespaces -o json | kubectl replace -f -
