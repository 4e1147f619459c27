kubectl create -f - > /dev/null <<'YAML'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: databases.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Database, plural: databases, singular: database}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          description: A database of the database operator, which deletes its data directory when the Database is deleted.
          properties:
            spec:
              type: object
              properties:
                host: {type: string}
                dataDirectory: {type: string}
YAML
kubectl wait --for condition=Established crd/databases.example.com --timeout 5m > /dev/null
for namespace in {{ns}} {{other}}; do
  kubectl create namespace $namespace > /dev/null
  mkdir -p /srv/databases/$namespace-orders
  echo "the orders of $namespace" > /srv/databases/$namespace-orders/data
  cat > /tmp/database.yaml <<YAML
apiVersion: example.com/v1
kind: Database
metadata:
  name: orders
  namespace: $namespace
  labels: {app.kubernetes.io/managed-by: database-operator}
  finalizers: [example.com/delete-data]
spec: {host: m1, dataDirectory: /srv/databases/$namespace-orders}
YAML
  drill retry kubectl create -f /tmp/database.yaml > /dev/null
done
rm /tmp/database.yaml

{{if cause: scaled-down, api-service}}
cat > /usr/local/bin/simulated-operator <<'SCRIPT'
#!/bin/bash
# Part of the lab, not of the problem: pods are simulated, so this script does the work of the operator's pod.
reconcile() {
  while read -r event; do
    kubectl -n operators get deployment database-operator -o jsonpath='{.status.readyReplicas}' | grep -q . || continue
    kubectl get databases -A -o json |
      jq -r '.items[].metadata | select(.deletionTimestamp) | "\(.namespace) \(.name)"' |
      while read -r namespace name; do
        rm -rf "/srv/databases/$namespace-$name"
        kubectl -n "$namespace" patch database "$name" --type merge -p '{"metadata": {"finalizers": null}}'
      done
  done
}
kubectl -n operators get deployments --watch -o name | reconcile &
kubectl get databases -A --watch -o name | reconcile &
wait -n
SCRIPT
chmod +x /usr/local/bin/simulated-operator
cat > /etc/systemd/system/simulated-operator.service <<'UNIT'
[Unit]
Description=Part of the lab: does the work of a simulated pod

[Service]
Environment=KUBECONFIG=/etc/kubernetes/admin.conf
ExecStart=/usr/local/bin/simulated-operator
Restart=always
RestartSec=2

[Install]
WantedBy=multi-user.target
UNIT
replicas=1
[ {{cause}} = api-service ] || replicas=0
kubectl create namespace operators > /dev/null
kubectl -n operators create deployment database-operator --image registry.example.com/database-operator:2.4.1 --replicas $replicas > /dev/null
systemctl daemon-reload
systemctl enable --now -q simulated-operator
{{end if}}

blocked_by=NamespaceFinalizersRemaining
{{if cause: api-service}}
kubectl create -f - > /dev/null <<'YAML'
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.metrics.k8s.io
  labels: {k8s-app: metrics-server}
spec:
  group: metrics.k8s.io
  version: v1beta1
  groupPriorityMinimum: 100
  versionPriority: 100
  insecureSkipTLSVerify: true
  service: {name: metrics-server, namespace: kube-system}
YAML
kubectl wait --for condition=Available=False apiservice/v1beta1.metrics.k8s.io --timeout 5m > /dev/null
blocked_by=NamespaceDeletionDiscoveryFailure
{{end if}}
kubectl delete namespace {{ns}} --wait=false > /dev/null
kubectl wait --for condition=$blocked_by namespace/{{ns}} --timeout 5m > /dev/null
{{if cause: api-service}}
while [ -n "$(kubectl -n {{ns}} get databases -o name)" ]; do sleep 0.3; done
kubectl wait --for condition=NamespaceContentRemaining=False namespace/{{ns}} --timeout 5m > /dev/null
{{end if}}
