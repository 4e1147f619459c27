drill lead m1
ssh {{victim}} 'rm /etc/kubernetes/admin.conf /root/.kube/config; kubeadm reset -f' > /dev/null
# what the node controller does when the heartbeats stop
kubectl patch node {{victim}} --subresource status \
  -p '{"status": {"conditions": [{"type": "Ready", "status": "Unknown", "reason": "NodeStatusUnknown", "message": "Kubelet stopped posting node status."}]}}' > /dev/null
