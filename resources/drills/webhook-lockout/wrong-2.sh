# title: It is enough to remove the webhook until its pods run, and then to restore it
# fails: recurrence because /a new pod in {{home}} needs the approval/
# costs: Everything works until the webhook's last pod is gone again. The next drain causes the same outage.
kubectl get validatingwebhookconfiguration image-policy -o json | jq '.metadata |= {name}' > /root/webhook.json
kubectl delete -f /root/webhook.json
kubectl -n {{home}} rollout status deployment image-policy
kubectl create -f /root/webhook.json
