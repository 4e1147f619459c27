# title: Removing the verb delete from the Role that allowed the request is the fix
# fails: others because /{{deployer}} cannot delete/
# fails: revoked because /can (deletecollection|impersonate)/
# costs: {{deployer}} needs that Role and stops working, and {{culprit}} keeps a permission that it should not have.
echo {{culprit}} > /root/tool.txt
jq -r 'select((.verb | startswith("delete")) and (.user.username | endswith(":{{culprit}}"))) | .auditID' /var/log/kubernetes/audit.log > /root/request.txt
kubectl -n shop get role config-admin -o json | jq '.rules[0].verbs -= ["delete"]' | kubectl replace -f -
