kubectl create configmap {{kept}} --from-literal=a=1 > /dev/null
drill retry etcdctl snapshot save /root/{{file}}.db > /dev/null
for n in 1 2 3; do kubectl create configmap {{ghost}}-$n --from-literal=a=1 > /dev/null; done
drill fill /other/work- 200 20
kubectl delete configmap {{kept}} > /dev/null
drill mark before
# so that the check "ahead" does not depend on when the API server next writes
drill fill /other/last- 1 20
