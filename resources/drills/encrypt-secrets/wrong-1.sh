# title: Once encryption is enabled, the existing Secrets are encrypted too
# fails: encrypted because /\d of \d values are not encrypted/
# fails: clear because /holds it [1-9]/
# costs: Only new Secrets are encrypted. The existing ones remain in plain text in etcd and in every future snapshot, while an audit shows that encryption is enabled.
mkdir -p /etc/kubernetes/enc
cat > /etc/kubernetes/enc/enc.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc:
          keys:
            - name: {{key}}
              secret: $(head -c 32 /dev/urandom | base64)
      - identity: {}
EOF
cp /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/new.yaml
sed -i 's#^    - --etcd-servers=.*#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' /tmp/new.yaml
sed -i 's#^    volumeMounts:#&\n    - mountPath: /etc/kubernetes/enc\n      name: enc\n      readOnly: true#' /tmp/new.yaml
sed -i 's#^  volumes:#&\n  - hostPath:\n      path: /etc/kubernetes/enc\n      type: DirectoryOrCreate\n    name: enc#' /tmp/new.yaml
old=$(crictl ps --name kube-apiserver -q)
cp /tmp/new.yaml /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.5; done
until kubectl get secrets -A 2> /dev/null; do sleep 0.5; done
