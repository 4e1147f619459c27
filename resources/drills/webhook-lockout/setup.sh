for namespace in shop {{home}}; do kubectl create namespace $namespace > /dev/null; done
{{if cause: missing-label}}
kubectl label namespace kube-system image-policy.example.com/exempt=true > /dev/null
{{end if}}
kubectl -n {{home}} create service clusterip image-policy --tcp 443:8443 > /dev/null
kubectl create -f - > /dev/null <<'YAML'
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: image-policy}
webhooks:
  - name: image-policy.example.com
    admissionReviewVersions: [v1]
    sideEffects: None
    failurePolicy: Fail
    clientConfig:
      service: {namespace: {{home}}, name: image-policy, path: /validate}
    rules:
      - {apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}
{{if cause: missing-label}}
    namespaceSelector:
      matchExpressions: [{key: image-policy.example.com/exempt, operator: DoesNotExist}]
{{end if}}
{{if cause: moved}}
    namespaceSelector:
      matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, security]}]
{{end if}}
YAML
# the API server must know the webhook before a controller creates a pod
until kubectl -n shop run probe --image nginx:1.27 --dry-run=server 2>&1 | grep -q 'failed calling webhook'; do sleep 0.3; done
kubectl create -f - > /dev/null <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata:
  name: image-policy
  namespace: {{home}}
  labels: {app: image-policy}
spec:
  replicas: 2
  selector:
    matchLabels: {app: image-policy}
  template:
    metadata:
      labels: {app: image-policy}
      annotations:
        quorum-lab/admit: "!object.spec.containers.exists(c, c.image.endsWith(':latest') || !c.image.contains(':'))"
        quorum-lab/denial: images must have a tag other than latest
    spec:
      containers:
        - name: webhook
          image: registry.example.com/image-policy:1.8.0
          ports: [{containerPort: 8443}]
YAML
kubectl -n shop create deployment {{app}} --image nginx:1.27 --replicas 2 > /dev/null
kubectl -n kube-system delete pods -l k8s-app=kube-dns --wait=false > /dev/null
for namespace in shop {{home}}; do
  until kubectl -n $namespace get events | grep -q FailedCreate; do sleep 0.3; done
done
