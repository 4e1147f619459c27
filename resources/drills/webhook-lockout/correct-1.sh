# title: delete the configuration, and split it into a webhook that fails closed and one that fails open for the two namespaces
kubectl get validatingwebhookconfiguration image-policy -o json > /root/webhook.json
kubectl delete validatingwebhookconfiguration image-policy
kubectl -n {{home}} rollout status deployment image-policy
jq 'def scope(operator): {matchExpressions: [{key: "kubernetes.io/metadata.name", operator: operator, values: ["kube-system", "{{home}}"]}]};
  .metadata = {name: "images"} | .webhooks[0] as $webhook | .webhooks = [
    $webhook + {name: "workloads.example.com", namespaceSelector: scope("NotIn")},
    $webhook + {name: "system.example.com", namespaceSelector: scope("In"), failurePolicy: "Ignore"}]' /root/webhook.json | kubectl create -f -
kubectl -n shop rollout status deployment {{app}}
