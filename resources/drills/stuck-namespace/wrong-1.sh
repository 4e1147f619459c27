# title: Removing the namespace's own finalizer through /finalize finishes the deletion
{{if cause: scaled-down, uninstalled}}
# fails: objects because /still stored in etcd/
# fails: data because /is still in/
# costs: Only the namespace object is gone. Its Database stays in etcd and its data on the disk, and the Database reappears in the next namespace with that name.
{{end if}}
{{if cause: api-service}}
# fails: add-ons because /v1beta1.metrics.k8s.io is unavailable/
# costs: This namespace is gone, but discovery still fails, so every namespace that is deleted later gets stuck too.
{{end if}}
kubectl get namespace {{ns}} -o json | jq '.spec.finalizers = []' | kubectl replace --raw /api/v1/namespaces/{{ns}}/finalize -f -
