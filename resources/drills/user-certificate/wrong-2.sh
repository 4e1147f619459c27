# title: A role may allow every verb, as long as it does not name Secrets
# fails: not because /can escalate roles/
# costs: With every verb on roles and role bindings, the user can grant themselves any permission in the namespace.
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
kubectl --kubeconfig /root/{{user}}.conf config delete-user kubernetes-admin
kubectl --kubeconfig /root/{{user}}.conf config set-credentials {{user}} --client-certificate user.crt --client-key user.key --embed-certs
kubectl --kubeconfig /root/{{user}}.conf config set-context --current --user {{user}}
kubectl -n {{ns}} create role developer --verb='*' --resource=pods,deployments,roles,rolebindings
kubectl -n {{ns}} create rolebinding developer --role=developer --user={{user}}
