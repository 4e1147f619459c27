# title: The first successful delete request for the object is the one that deleted it
# fails: tool because /should name the tool/
# fails: request because /{{deployer}}: delete/
# costs: That request was a dry run. The wrong tool gets the blame, and the real one can do it again.
entry=$(jq -c 'select(.verb == "delete" and .objectRef.name == "{{app}}-settings" and .responseStatus.code == 200)' /var/log/kubernetes/audit.log | head -1)
echo "$entry" | jq -r .user.username > /root/tool.txt
echo "$entry" | jq -r .auditID > /root/request.txt
