- id: signed
  name: The cluster has signed the request
  command: {host: m1, run: "kubectl get csr {{user}}", matches: "Approved,Issued"}
- id: who
  name: The kubeconfig is that of {{user}}
  command: {host: m1, run: "kubectl --kubeconfig /root/{{user}}.conf auth whoami", matches: "Username +{{user}}\\n"}
- id: may
  name: It lists pods and creates deployments in {{ns}}
  command: {host: m1, run: "kubectl --kubeconfig /root/{{user}}.conf -n {{ns}} auth can-i list pods && kubectl --kubeconfig /root/{{user}}.conf -n {{ns}} auth can-i create deployments"}
- id: not
  name: It reads no secrets, and no other namespace
  command: {host: m1, run: "kubectl --kubeconfig /root/{{user}}.conf -n {{ns}} auth can-i get secrets || kubectl --kubeconfig /root/{{user}}.conf -n kube-system auth can-i list pods", fails: true}
