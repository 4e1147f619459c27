# title: The built-in edit role is the right one for any developer
# fails: not because /can get secrets/
# costs: The edit role can read every Secret in the namespace, and can act as any of its service accounts.
openssl genrsa -out {{user}}.key 2048
openssl req -new -key {{user}}.key -subj /CN={{user}} -out {{user}}.csr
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
kubectl certificate approve {{user}}
until kubectl get csr {{user}} | grep -q Issued; do sleep 0.5; done
kubectl get csr {{user}} -o jsonpath='{.status.certificate}' | base64 -d > {{user}}.crt
config="kubectl config --kubeconfig /root/{{user}}.conf"
$config set-cluster kubernetes --server "$(awk '/server:/ {print $2}' ~/.kube/config)" --certificate-authority /etc/kubernetes/pki/ca.crt --embed-certs
$config set-credentials {{user}} --client-certificate {{user}}.crt --client-key {{user}}.key --embed-certs
$config set-context {{user}} --cluster kubernetes --user {{user}}
$config use-context {{user}}
kubectl -n {{ns}} create rolebinding {{user}} --clusterrole edit --user {{user}}
