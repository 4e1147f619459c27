# title: The administrator's credentials can stay in a copied kubeconfig, because its context does not use them
# fails: who because /its user kubernetes-admin has other credentials/
# costs: Anyone who has the file can become a cluster administrator with one --user flag.
openssl req -new -newkey rsa:2048 -nodes -keyout user.key -subj /CN={{user}} -out user.csr
kubectl create -f - <<EOF
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: {{user}}}
spec: {request: $(base64 -w0 user.csr), signerName: kubernetes.io/kube-apiserver-client, usages: [client auth]}
EOF
kubectl certificate approve {{user}}
until [ -s user.crt ]; do kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > user.crt; sleep 0.3; done
cp ~/.kube/config /root/{{user}}.conf
kubectl --kubeconfig /root/{{user}}.conf config set-credentials {{user}} --client-certificate user.crt --client-key user.key --embed-certs
kubectl --kubeconfig /root/{{user}}.conf config set-context --current --user {{user}}
kubectl -n {{ns}} create role pods --verb=list --resource=pods
kubectl -n {{ns}} create role deployments --verb=create --resource=deployments
for role in pods deployments; do kubectl -n {{ns}} create rolebinding $role --role=$role --user={{user}}; done
