# The deployment has no pods at all, not even Pending ones. So the problem comes before scheduling.
kubectl -n shop get deployments,pods
# The ReplicaSet controller creates the pods. Its `FailedCreate` event says that the API server cannot call a webhook behind the Service `image-policy` in `{{home}}`.
kubectl -n shop describe replicaset
# The webhook has no pods either, with the same error: they need the approval of the webhook that they would serve.
kubectl -n {{home}} describe replicaset
# `failurePolicy: Fail` turns a failed call into a rejection. The `namespaceSelector` decides which namespaces are affected.
kubectl get validatingwebhookconfiguration image-policy -o yaml
{{if cause: missing-label}}
# `kube-system` has the label that exempts a namespace, but `{{home}}` does not.
kubectl get namespaces --show-labels
# Add the label. The policy stays in force for all other namespaces, even during the repair.
kubectl label namespace {{home}} image-policy.example.com/exempt=true
{{end if}}
{{if cause: no-selector, moved}}
# The selector does not exempt `{{home}}`. Exempt it and `kube-system` by name. The policy stays in force for all other namespaces, even during the repair.
kubectl patch validatingwebhookconfiguration image-policy -p '
webhooks:
  - name: image-policy.example.com
    namespaceSelector:
      matchExpressions:
        - {key: kubernetes.io/metadata.name, operator: NotIn, values: [kube-system, {{home}}]}'
{{end if}}
# The webhook's pods can now be created. A restart skips the ReplicaSet controller's backoff, which grows with every failure.
kubectl -n {{home}} rollout restart deployment image-policy
kubectl -n {{home}} rollout status deployment image-policy
# Do the same for the application, whose pods the webhook now admits.
kubectl -n shop rollout restart deployment {{app}}
kubectl -n shop rollout status deployment {{app}}
# Confirm that the policy works: the webhook must deny this dry run.
kubectl -n shop run test --image nginx:latest --dry-run=server 2>&1 | grep denied
