mkdir -p /etc/kubernetes/enc
cat > /etc/kubernetes/enc/enc.yaml <<EOF
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers:
      - aescbc:
          keys:
            - name: {{old}}
              secret: {{leaked-1}}{{leaked-2}}A=
      - identity: {}
EOF
cp /etc/kubernetes/manifests/kube-apiserver.yaml /tmp/new.yaml
sed -i 's#^    - --etcd-servers=.*#&\n    - --encryption-provider-config=/etc/kubernetes/enc/enc.yaml#' /tmp/new.yaml
sed -i 's#^    volumeMounts:#&\n    - mountPath: /etc/kubernetes/enc\n      name: enc\n      readOnly: true#' /tmp/new.yaml
sed -i 's#^  volumes:#&\n  - hostPath:\n      path: /etc/kubernetes/enc\n      type: DirectoryOrCreate\n    name: enc#' /tmp/new.yaml
old=$(crictl ps --name kube-apiserver -q)
cp /tmp/new.yaml /etc/kubernetes/manifests/kube-apiserver.yaml
while crictl ps -q | grep -q $old; do sleep 0.3; done
until kubectl get secrets -A > /dev/null 2>&1; do sleep 0.5; done
kubectl create namespace {{ns}} > /dev/null
kubectl -n {{ns}} create secret generic login --from-literal=password={{password}} > /dev/null
for n in 1 2 3; do kubectl create secret generic other-$n --from-literal=n=$n > /dev/null; done
