mkdir -p /etc/kubernetes/audit /var/log/kubernetes
cat > /etc/kubernetes/audit/policy.yaml <<'YAML'
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    resources:
      - {group: coordination.k8s.io, resources: [leases]}
      - {group: authorization.k8s.io}
  - level: Metadata
    verbs: [create, update, patch, delete, deletecollection]
YAML
yq -i '
  .spec.containers[0].command += ["--audit-policy-file=/etc/kubernetes/audit/policy.yaml", "--audit-log-path=/var/log/kubernetes/audit.log"] |
  .spec.containers[0].volumeMounts += [
    {"name": "audit-policy", "mountPath": "/etc/kubernetes/audit", "readOnly": true},
    {"name": "audit-log", "mountPath": "/var/log/kubernetes"}] |
  .spec.volumes += [
    {"name": "audit-policy", "hostPath": {"path": "/etc/kubernetes/audit", "type": "Directory"}},
    {"name": "audit-log", "hostPath": {"path": "/var/log/kubernetes", "type": "DirectoryOrCreate"}}]
' /etc/kubernetes/manifests/kube-apiserver.yaml
