exec > /dev/null
for namespace in shop shop-staging; do kubectl create namespace $namespace; done
mkdir /root/tools
server=$(awk '/server:/ { print $2 }' ~/.kube/config)
for tool in atlas beacon comet; do
  kubectl -n shop create serviceaccount $tool
  token=$(kubectl -n shop create token $tool --duration 8760h)
  cat > /root/tools/$tool.conf <<YAML
apiVersion: v1
kind: Config
clusters: [{name: kubernetes, cluster: {server: "$server", certificate-authority: /etc/kubernetes/pki/ca.crt}}]
users: [{name: $tool, user: {token: $token}}]
contexts: [{name: $tool, context: {cluster: kubernetes, user: $tool, namespace: shop}}]
current-context: $tool
YAML
done
as() { kubectl --kubeconfig /root/tools/$1.conf "${@:2}"; }

for namespace in shop shop-staging; do
  kubectl -n $namespace create role config-admin --resource configmaps --verb get,list,create,update,patch,delete,deletecollection
done
kubectl -n shop create role config-reader --resource configmaps --verb get,list
kubectl -n shop create rolebinding config-readers --role config-reader --serviceaccount shop:{{reader}}
kubectl -n shop-staging create rolebinding config-admins --role config-admin --serviceaccount shop:{{reader}}
{{if cause: owner, collection}}
kubectl -n shop create rolebinding config-admins --role config-admin $(printf -- '--serviceaccount=shop:%s\n' {{culprit}} {{deployer}} | sort)
{{end if}}
{{if cause: impersonation}}
kubectl -n shop create rolebinding config-admins --role config-admin --serviceaccount shop:{{deployer}}
kubectl create -f - <<'YAML'
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: config-writer, namespace: shop}
rules:
  - {apiGroups: [""], resources: [configmaps], verbs: [get, list, update, patch]}
  - {apiGroups: [""], resources: [serviceaccounts], resourceNames: [{{deployer}}], verbs: [impersonate]}
YAML
kubectl -n shop create rolebinding config-writers --role config-writer --serviceaccount shop:{{culprit}}
{{end if}}
for tool in atlas beacon comet; do drill retry kubectl --kubeconfig /root/tools/$tool.conf get configmaps; done

# release NUMBER DEPENDENT TIER: a ConfigMap that owns another
release() {
  uid=$(as {{deployer}} create configmap {{app}}-release-$1 --from-literal version=$1 -o jsonpath='{.metadata.uid}')
  as {{deployer}} create -f - <<YAML
apiVersion: v1
kind: ConfigMap
metadata:
  name: $2
  labels: {app: {{app}}, tier: $3}
  ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: {{app}}-release-$1, uid: $uid}]
data: {timeout: 30s}
YAML
}
gone() { while [ -n "$(kubectl -n shop get configmap $1 --ignore-not-found -o name)" ]; do sleep 0.3; done; }
# request TOOL SUFFIX: a DELETE request that kubectl does not send in this form
request() {
  curl -sSf -X DELETE --cacert /etc/kubernetes/pki/ca.crt -H "Authorization: Bearer $(yq '.users[0].user.token' /root/tools/$1.conf)" \
    "$server/api/v1/namespaces/shop/configmaps$2"
}
release 6 {{app}}-flags frontend
release 7 {{app}}-settings backend
kubectl -n shop get configmap {{app}}-settings -o yaml > /root/backup.yaml
as {{reader}} -n shop-staging create configmap {{app}}-settings --from-literal timeout=5s
as {{culprit}} patch configmap {{app}}-settings -p '{"data": {"timeout": "45s"}}'

request {{deployer}} '/{{app}}-settings?dryRun=All'
as {{deployer}} delete configmap {{app}}-release-6
gone {{app}}-flags
as {{reader}} delete configmap {{app}}-settings 2>&1 | grep Forbidden
{{if cause: owner}}
as {{culprit}} delete configmap {{app}}-release-7
{{end if}}
{{if cause: impersonation}}
as {{culprit}} --as system:serviceaccount:shop:{{deployer}} delete configmap {{app}}-settings
{{end if}}
{{if cause: collection}}
request {{culprit}} '?labelSelector=tier%3Dbackend'
{{end if}}
gone {{app}}-settings
request {{deployer}} '?labelSelector=tier%3Dcanary'
as {{reader}} -n shop-staging delete configmap {{app}}-settings
request {{deployer}} '/{{app}}-settings' 2>&1 | grep 404
