kubectl create -f - <<YAML
{apiVersion: v1, kind: ConfigMap, metadata: {name: coffee, labels: {menu: drinks}}, data: {price: "3"}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: tea, labels: {menu: drinks}}, data: {price: "2"}}
YAML
# The first step needs a later write to something else.
kubectl create serviceaccount waiter

cat > /root/list.sh <<'SH'
#!/bin/bash
# Lists the drinks, and prints the resourceVersion of each and of the list.
kubectl get --raw "/api/v1/namespaces/default/configmaps?labelSelector=menu" | jq -r '
  (.items[] | "\(.metadata.name) costs \(.data.price), version \(.metadata.resourceVersion)"),
  "The list has version \(.metadata.resourceVersion)"'
SH
cat > /root/watch.sh <<'SH'
#!/bin/bash
# Prints every change of a drink after the resourceVersion $1, until Ctrl-C.
kubectl get --raw "/api/v1/namespaces/default/configmaps?labelSelector=menu&watch=1&resourceVersion=$1" | jq -r --unbuffered '
  .type + " " + (.object | if .code then "\(.code) \(.message)"
    else "\(.metadata.name) costs \(.data.price), version \(.metadata.resourceVersion)" end)'
SH
chmod +x /root/list.sh /root/watch.sh
