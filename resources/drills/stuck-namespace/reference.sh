{{if cause: scaled-down, uninstalled}}
# The conditions say what the namespace controller is waiting for: one object of `databases.example.com` remains, with the finalizer `example.com/delete-data`.
kubectl describe namespace {{ns}}
# The Database has a `deletionTimestamp`, so it has already been deleted, and only its finalizer keeps it. A label names its controller, and its spec names a directory on m1.
kubectl -n {{ns}} get databases -o yaml
{{end if}}
{{if cause: scaled-down}}
# Look for that controller. `database-operator` is installed, but has `0/0` replicas.
kubectl get deployments -A
# Start the operator again. It deletes the data, and then removes its finalizer.
kubectl -n operators scale deployment database-operator --replicas 1
{{end if}}
{{if cause: uninstalled}}
# Look for that controller. There is no `database-operator`, so nothing will ever remove the finalizer.
kubectl get deployments -A
# Do the operator's cleanup first, because the Database is the only record of this directory.
rm -r /srv/databases/{{ns}}-orders
# Now remove the finalizer from this object. The API server then deletes the object.
kubectl -n {{ns}} patch database orders --type merge -p '{"metadata": {"finalizers": null}}'
{{end if}}
{{if cause: api-service}}
# The conditions say what the namespace controller is waiting for. No content remains, but discovery fails for `metrics.k8s.io/v1beta1`.
kubectl describe namespace {{ns}}
# An extension server provides that API. It is unavailable, because the Service `kube-system/metrics-server` does not exist.
kubectl get apiservices | grep -v Local
# There is no Deployment of metrics-server either, so it has been uninstalled, and there is nothing to repair.
kubectl get deployments -A
# Delete the registration that it left behind. This also unblocks every other namespace.
kubectl delete apiservice v1beta1.metrics.k8s.io
{{end if}}
# The namespace controller retries by itself, and finishes the deletion.
kubectl wait --for delete namespace/{{ns}} --timeout 5m
