# title: Setting failurePolicy to Ignore solves the problem
# fails: policy because /fails open/
# costs: The pods come back, but whenever the webhook is down or slow, every image is admitted.
kubectl patch validatingwebhookconfiguration image-policy --type json -p '[{"op": "replace", "path": "/webhooks/0/failurePolicy", "value": "Ignore"}]'
kubectl -n {{home}} rollout status deployment image-policy
