- id: m1
  name: kubectl works on m1
  command: {host: m1, run: kubectl get --raw /readyz, prints: ok}
- id: m2
  name: kubectl works on m2
  command: {host: m2, run: kubectl get --raw /readyz, prints: ok}
- id: m3
  name: kubectl works on m3
  command: {host: m3, run: kubectl get --raw /readyz, prints: ok}
- id: year
  name: The certificate by which the API server of m3 reaches kubelets is good for a year
  certificate: {host: m3, file: /etc/kubernetes/pki/apiserver-kubelet-client.crt, valid-for: 360d}
