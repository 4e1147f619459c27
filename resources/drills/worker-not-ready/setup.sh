ssh m2 'rm /etc/kubernetes/admin.conf /root/.kube/config; kubeadm reset -f; systemctl enable kubelet' > /dev/null
ssh m2 "$(kubeadm token create --print-join-command)" > /dev/null
# kubeadm join does not wait until the kubelet has registered its node
until kubectl get node m2 > /dev/null 2>&1; do sleep 0.2; done
kubectl wait --for=condition=Ready node/m2 --timeout=300s > /dev/null
case {{cause}} in
  swap) ssh m2 'echo "/swapfile none swap sw 0 0" >> /etc/fstab; swapon -a' ;;
  runtime) ssh m2 systemctl disable --now containerd 2> /dev/null ;;
  authority) ssh m2 'sed -i s/ca.crt/cluster-ca.crt/ /var/lib/kubelet/config.yaml' ;;
  unit) ssh m2 'sed -i s#/usr/bin/kubelet#/usr/local/bin/kubelet# /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf; systemctl daemon-reload' ;;
esac
ssh m2 systemctl restart kubelet 2> /dev/null || true
# what the node controller does when the heartbeats stop
kubectl get node m2 -o json |
  jq -c '{status: {conditions: [.status.conditions[] | .status = "Unknown" | .reason = "NodeStatusUnknown" | .message = "Kubelet stopped posting node status."]}}' > /tmp/status.json
kubectl patch node m2 --subresource status --type merge -p "$(cat /tmp/status.json)" > /dev/null
rm /tmp/status.json
