case {{cause}} in
  swap) ssh m2 'swapoff -a; sed -i /swap/d /etc/fstab' ;;
  runtime) ssh m2 systemctl enable --now containerd ;;
  authority) ssh m2 'sed -i s/cluster-ca.crt/ca.crt/ /var/lib/kubelet/config.yaml' ;;
  unit) ssh m2 'sed -i s#/usr/local/bin/kubelet#/usr/bin/kubelet# /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload' ;;
esac
ssh m2 systemctl restart kubelet
kubectl wait --for=condition=Ready node/m2 --timeout=60s
