- id: kubelet
  name: The kubelet of m2 says that it is well
  command: {host: m2, run: "curl -s http://127.0.0.1:10248/healthz", prints: ok}
- id: ready
  name: Both nodes are ready
  command: {host: m1, run: "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers | grep -c ' Ready '", prints: "2"}
- id: reboot
  name: It would be so after a reboot
  command: {host: m2, run: "systemctl is-enabled containerd && systemctl is-enabled kubelet && ! grep -qs '^/swapfile' /etc/fstab"}
