# title: search with grep, write the full user name, and replace all bindings in shop
grep '"username":"system:serviceaccount:shop:{{culprit}}"' /var/log/kubernetes/audit.log | grep '"verb":"delete' | jq .auditID > /root/request.txt
printf system:serviceaccount:shop:{{culprit}} > /root/tool.txt
kubectl -n shop delete rolebinding config-admins config-writers --ignore-not-found
kubectl -n shop create rolebinding {{deployer}} --role config-admin --user system:serviceaccount:shop:{{deployer}}
kubectl create clusterrole configmap-editor --resource configmaps --verb get,list,watch,update
kubectl -n shop create rolebinding {{culprit}} --clusterrole configmap-editor --serviceaccount shop:{{culprit}}
