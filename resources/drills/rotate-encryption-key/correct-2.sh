# title: the automatic reload instead of a restart after each edit
file=/etc/kubernetes/enc/enc.yaml
reloaded() { until kubectl get --raw /metrics | grep -q "automatic_reloads_total.*success.* $1$"; do sleep 2; done; }
sed -i 's#^    - --encryption-provider-config=.*#&\n    - --encryption-provider-config-automatic-reload=true#' /etc/kubernetes/manifests/kube-apiserver.yaml
until kubectl get --raw /readyz/kms-providers 2> /dev/null && kubectl get --raw /readyz 2> /dev/null; do sleep 0.5; done
sed -i "s#^    providers:#&\n      - secretbox:\n          keys:\n            - name: {{new}}\n              secret: $(openssl rand -base64 32)#" $file
reloaded 1
kubectl annotate secrets -A --all rotated=1
sed -i '/- aescbc:/,+3d' $file
reloaded 2
