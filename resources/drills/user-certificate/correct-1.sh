# title: an EC key, a group in the certificate, a ClusterRole bound to that group in one namespace, and a kubeconfig that refers to files
mkdir -p /root/users && cd /root/users
openssl ecparam -genkey -name prime256v1 -noout -out key.pem
openssl req -new -key key.pem -subj /O=developers/CN={{user}} -out request.pem
jq -n --arg request "$(base64 -w0 request.pem)" '{apiVersion: "certificates.k8s.io/v1", kind: "CertificateSigningRequest", metadata: {name: "{{user}}"},
  spec: {request: $request, signerName: "kubernetes.io/kube-apiserver-client", expirationSeconds: 86400, usages: ["digital signature", "client auth"]}}' | kubectl create -f -
kubectl certificate approve {{user}}
until [ -s cert.pem ]; do kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > cert.pem; sleep 0.3; done
kubectl create clusterrole pod-reader --verb=get,list,watch --resource=pods
kubectl -n {{ns}} create role deployer --verb=create,get,list --resource=deployments.apps
kubectl -n {{ns}} create rolebinding readers --clusterrole=pod-reader --group=developers
kubectl -n {{ns}} create rolebinding deployers --role=deployer --group=developers
cat > /root/{{user}}.conf <<EOF
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://{{m1.address}}:6443", certificate-authority: /etc/kubernetes/pki/ca.crt}}]
users: [{name: me, user: {client-certificate: users/cert.pem, client-key: users/key.pem}}]
contexts: [{name: work, context: {cluster: lab, user: me, namespace: {{ns}}}}]
current-context: work
EOF
