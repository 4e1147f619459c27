- id: serves
  name: The API server is ready
  command: {host: m1, run: kubectl get --raw /readyz --request-timeout 3s, prints: ok}
- id: audit
  name: It still has its audit log
  file: {host: m1, path: /etc/kubernetes/manifests/kube-apiserver.yaml, contains: --audit-log-path}
