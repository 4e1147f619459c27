# Create the user's private key. It is never sent to the cluster.
openssl genrsa -out {{user}}.key 2048
# The common name (`CN`) becomes the user name. Leave out `O`, which would add the user to a group.
openssl req -new -key {{user}}.key -subj /CN={{user}} -out {{user}}.csr
# Submit the request as one line of base64. This signer issues client certificates that the API server trusts, and `expirationSeconds` limits this one to a day.
kubectl create -f - <<REQUEST
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: {{user}}
spec:
  request: $(base64 -w0 {{user}}.csr)
  signerName: kubernetes.io/kube-apiserver-client
  expirationSeconds: 86400
  usages: [client auth]
REQUEST
# Approve the request, and wait until it is `Issued`. The controller manager signs it after the approval.
kubectl certificate approve {{user}}
until kubectl get csr {{user}} | grep -q Issued; do sleep 0.5; done
# The certificate is in the request's status, in base64.
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
# Build the kubeconfig in a new file. A copy of your own would contain the administrator's key.
config="kubectl config --kubeconfig /root/{{user}}.conf"
# Use the same server address as your own kubeconfig. `--embed-certs` copies the CA certificate into the file, so that it works on another computer.
$config set-cluster kubernetes --server "$(awk '/server:/ {print $2}' ~/.kube/config)" --certificate-authority /etc/kubernetes/pki/ca.crt --embed-certs
# Add the user's certificate and key, also embedded.
$config set-credentials {{user}} --client-certificate {{user}}.crt --client-key {{user}}.key --embed-certs
# A context pairs the cluster with the user.
$config set-context {{user}} --cluster kubernetes --user {{user}}
# Make it the current context, so that the file works without `--context`.
$config use-context {{user}}
# The certificate only authenticates; permissions come from RBAC. A Role applies to one namespace, and this one has no access to Secrets or roles.
kubectl -n {{ns}} create role developer --verb list,get,create --resource pods,deployments
# Grant the Role to the name in the certificate. Deleting this binding is how you take the access away.
kubectl -n {{ns}} create rolebinding {{user}} --role developer --user {{user}}
