# Give the configuration a directory of its own, which can be mounted into the API server's pod.
mkdir -p /etc/kubernetes/enc
# The first provider encrypts new writes, here with 32 random bytes as its key. `identity` comes second, so that the existing plain-text Secrets stay readable.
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
# Edit a copy outside the manifests directory, so that the kubelet never sees a half-finished change.
cp /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/new.yaml
# Add the flag that names the configuration file.
sed -i 's#^    - --etcd-servers=.*#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' /tmp/new.yaml
# The flag's path is inside the container, so the container needs a mount there.
sed -i 's#^    volumeMounts:#&\n    - mountPath: /etc/kubernetes/enc\n      name: enc\n      readOnly: true#' /tmp/new.yaml
# Add the `hostPath` volume for that mount. The name `enc` connects the two.
sed -i 's#^  volumes:#&\n  - hostPath:\n      path: /etc/kubernetes/enc\n      type: DirectoryOrCreate\n    name: enc#' /tmp/new.yaml
# Note the ID of the running container, to tell when it has been replaced.
old=$(crictl ps --name kube-apiserver -q)
# Install the manifest, and wait until the old container is gone. Until then, Secrets would still be written in plain text.
cp /tmp/new.yaml /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.5; done
# The new API server is up when it lists the Secrets, which it still reads through `identity`.
until kubectl get secrets -A 2> /dev/null; do sleep 0.5; done
# Only writes are encrypted, so write every existing Secret back once.
kubectl get secrets --all-namespaces -o json | kubectl replace -f -
