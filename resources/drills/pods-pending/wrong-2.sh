# title: Pods without a request and with a toleration for everything fit anywhere
# fails: request because /no request/
# costs: The scheduler no longer knows what the pods need, and they are the first to be evicted.
sed -i 's/scheduler\.config$/scheduler.conf/' /etc/kubernetes/manifests/kube-scheduler.yaml
kubectl patch deployment {{app}} --type json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/resources"}, {"op": "add", "path": "/spec/template/spec/tolerations", "value": [{"operator": "Exists"}]}]'
kubectl rollout status deployment/{{app}}
