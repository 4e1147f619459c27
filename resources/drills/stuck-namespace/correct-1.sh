# title: clean up by hand with a JSON patch, and only then repair the add-ons
for name in $(kubectl -n {{ns}} get databases -o name); do
  rm -rf "$(kubectl -n {{ns}} get $name -o jsonpath='{.spec.dataDirectory}')"
  kubectl -n {{ns}} patch $name --type json -p '[{"op": "remove", "path": "/metadata/finalizers/0"}]'
done
kubectl get apiservices | awk '/False/ { print $1 }' | xargs -r kubectl delete apiservice
if kubectl get namespace operators; then
  kubectl -n operators patch deployment database-operator -p '{"spec": {"replicas": 2}}'
  kubectl -n operators rollout status deployment/database-operator
fi
while kubectl get namespace {{ns}}; do sleep 1; done
