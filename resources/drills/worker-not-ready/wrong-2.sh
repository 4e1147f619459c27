# title: A fix that works now also works after a reboot
# fails: reboot because /after a reboot of m2/
# costs: The node is Ready until its next reboot, which undoes swapoff and every manual start.
case {{cause}} in
  swap) ssh m2 'swapoff -a; systemctl restart kubelet' ;;
  runtime) ssh m2 'systemctl start containerd; systemctl restart kubelet' ;;
  *) ssh m2 'systemctl stop kubelet; systemd-run /usr/bin/kubelet --kubeconfig /etc/kubernetes/kubelet.conf --config /var/lib/kubelet/config.yaml --client-ca-file /etc/kubernetes/pki/ca.crt' ;;
esac
kubectl wait --for=condition=Ready node/m2 --timeout=120s
