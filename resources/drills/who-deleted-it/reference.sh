# The API server's flags name the audit log.
grep audit-log-path /etc/kubernetes/manifests/kube-apiserver.yaml
# List every request to delete ConfigMaps. Four that name `{{app}}-settings` did not delete it: a dry run, a refusal (403), a deletion in `shop-staging`, and a request that came too late (404).
jq -c 'select(.objectRef.resource == "configmaps" and (.verb | startswith("delete")))
  | [.user.username, .impersonatedUser.username, .verb, .requestURI, .responseStatus.code]' /var/log/kubernetes/audit.log
{{if cause: owner}}
# That leaves the garbage collector, which deletes an object when its owner is gone. The backup names the owner, `{{app}}-release-7`.
grep -A5 ownerReferences /root/backup.yaml
# {{culprit}} deleted that owner just before. Save the ID of its request.
jq -r 'select(.verb == "delete" and .objectRef.name == "{{app}}-release-7") | .auditID' /var/log/kubernetes/audit.log > /root/request.txt
{{end if}}
{{if cause: impersonation}}
# The remaining request has two names. It was authorized as {{deployer}}, the `impersonatedUser`, but {{culprit}}, the `user`, sent it. Save its ID.
jq -r 'select(.verb == "delete" and .impersonatedUser) | .auditID' /var/log/kubernetes/audit.log > /root/request.txt
{{end if}}
{{if cause: collection}}
# No other request names it, but two `deletecollection` requests select by label. The backup shows that it had `tier: backend`.
grep -A2 labels /root/backup.yaml
# {{culprit}} sent the request with that selector. Save its ID.
jq -r 'select(.verb == "deletecollection" and (.requestURI | contains("backend"))) | .auditID' /var/log/kubernetes/audit.log > /root/request.txt
{{end if}}
# Record the tool.
echo {{culprit}} > /root/tool.txt
{{if cause: owner, collection}}
# {{culprit}} and {{deployer}} share the Role `config-admin`, so changing that Role would break {{deployer}}.
kubectl -n shop get rolebindings -o wide
# Create a Role with only the verbs that {{culprit}} needs.
kubectl -n shop create role config-writer --resource configmaps --verb get,list,update,patch
# Bind it first, so that the tool is never without access.
kubectl -n shop create rolebinding config-writers --role config-writer --serviceaccount shop:{{culprit}}
# Then remove {{culprit}} from the shared binding. `kubectl edit` works too.
kubectl -n shop get rolebinding config-admins -o json | jq 'del(.subjects[] | select(.name == "{{culprit}}"))' | kubectl replace -f -
{{end if}}
{{if cause: impersonation}}
# Only {{culprit}} has the Role `config-writer`, so you can change that Role without affecting another tool.
kubectl -n shop get rolebindings -o wide
# The Role does not allow `delete`, but its second rule allows impersonating {{deployer}}.
kubectl -n shop get role config-writer -o yaml
# Remove that rule.
kubectl -n shop patch role config-writer --type json -p '[{"op": "remove", "path": "/rules/1"}]'
{{end if}}
# Review the result with the tool's own credentials. It must not include `delete`, `deletecollection` or `impersonate`.
kubectl --kubeconfig /root/tools/{{culprit}}.conf auth can-i --list
