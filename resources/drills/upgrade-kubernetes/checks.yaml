- id: apiservers
  name: All three API servers are v1.33.1
  command: {host: m1, run: "kubectl -n kube-system get pods -l component=kube-apiserver -o jsonpath='{.items[*].spec.containers[0].image}'", matches: "^(\\S+:v1.33.1 ?){3}$"}
- id: kubelets
  name: All three kubelets are v1.33.1
  objects: {host: m1, kind: nodes, path: status.nodeInfo.kubeletVersion, is: v1.33.1, count: 3}
- id: proxy
  name: kube-proxy has followed
  command: {host: m1, run: "kubectl -n kube-system get ds kube-proxy -o jsonpath='{.spec.template.spec.containers[0].image}'", matches: "v1.33.1$"}
- id: ready
  name: Every node takes pods
  command: {host: m1, run: "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers | grep -c ' Ready '", prints: "3"}
- id: kept
  name: No acknowledged write was lost
  writes: {lost-at-most: 0}
