# However long the learner reads, no kubelet may restart a paused scheduler, or an API server whose etcd is slow.
for host in m1 m2; do
  ssh $host "sed -i 's/failureThreshold: 8/failureThreshold: 100000/' /etc/kubernetes/manifests/kube-{scheduler,apiserver}.yaml"
done
# The steps look up the holder when they act, because it can change whenever the computer sleeps or is busy.
cat > /usr/local/bin/active-scheduler <<'SCRIPT'
#!/bin/bash
# Prints the host of the scheduler that holds the Lease.
kubectl get lease kube-scheduler -n kube-system -o jsonpath='{.spec.holderIdentity}' | cut -d_ -f1
SCRIPT
chmod +x /usr/local/bin/active-scheduler
