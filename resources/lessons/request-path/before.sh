# The audit log of the last step. Its policy selects only the kinds of requests that the learner sends.
mkdir -p /etc/kubernetes/audit /var/log/kubernetes
cat > /etc/kubernetes/audit/policy.yaml <<YAML
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    namespaces: [default]
    verbs: [list]
    resources: [{group: "", resources: [secrets]}]
  - level: Metadata
    namespaces: [default]
    verbs: [create]
    resources: [{group: "", resources: [pods]}]
YAML
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
sed -i 's#^\( *\)- kube-apiserver$#&\n\1- --audit-policy-file=/etc/kubernetes/audit/policy.yaml\n\1- --audit-log-path=/var/log/kubernetes/audit.log#' $manifest
for volume in audit-policy:/etc/kubernetes/audit audit-log:/var/log/kubernetes; do
  name=${volume%:*} path=${volume#*:}
  sed -i -e "s#^\( *\)volumeMounts:\$#&\n\1- mountPath: $path\n\1  name: $name#" \
    -e "s#^\( *\)volumes:\$#&\n\1- hostPath:\n\1    path: $path\n\1  name: $name#" $manifest
done
