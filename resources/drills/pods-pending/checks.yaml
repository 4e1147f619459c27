- id: running
  name: Both pods run
  object: {host: m1, kind: deployment, name: "{{app}}", namespace: default, path: status.readyReplicas, is: "2"}
- id: placed
  name: The scheduler chooses their node
  command: {host: m1, run: "kubectl get deployment {{app}} -o yaml | grep nodeName", fails: true}
- id: request
  name: Each asks for a tenth of a CPU
  command: {host: m1, run: "kubectl get deployment {{app}} -o jsonpath='{.spec.template.spec.containers[0].resources.requests.cpu}'", prints: 100m}
