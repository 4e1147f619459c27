- id: running
  name: Both pods run
  object: {host: m1, kind: deployment, name: "{{app}}", namespace: default, path: status.readyReplicas, is: "2"}
  passed: both pods of {{app}} are ready
  failed: "{{app}} does not have two ready pods; see kubectl describe pod -l app={{app}} --show-events ({output})"
- id: placed
  name: The scheduler chooses their node
  command: {host: m1, run: "kubectl -n default get deployment {{app}} -o jsonpath='{.spec.template.spec.nodeName}'", prints: ""}
  passed: the pod template does not set nodeName
  failed: "the pod template must not set nodeName, which bypasses the scheduler: {output}"
- id: request
  name: Each requests a tenth of a CPU
  command:
    host: m1
    run: |
      set -o pipefail
      kubectl -n default get pods -l app={{app}} -o json |
        jq -r '[.items[] | select(.metadata.deletionTimestamp == null) | .spec.containers[0].resources.requests.cpu // "no request"] | unique | join(" and ")'
    prints: 100m
  passed: every pod of {{app}} requests 100m of CPU
  failed: "every pod of {{app}} should request 100m of CPU; found: {output}"
- id: scheduler
  name: The scheduler is running
  static-pod: {host: m1, name: kube-scheduler}
- id: node
  name: The node accepts other pods too
  command:
    host: m1
    run: |
      set -o pipefail
      kubectl get node m1 -o json | jq -r '.spec.taints // [] | .[] | select(.effect != "PreferNoSchedule") | "\(.key):\(.effect)"'
    prints: ""
  passed: m1 has no taint that keeps pods away
  failed: "m1 should have no taint that keeps pods away: {output}"
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {}
- id: reboot
  name: The result survives a reboot
  reboot: {hosts: [m1], checks: [scheduler, running, node, access-control]}
