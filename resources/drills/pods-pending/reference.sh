# Both pods are `Pending` and have no node, so the problem is in scheduling, not in the image or the kubelet.
kubectl get pods -l app={{app}} -o wide
{{if cause: scheduler}}
# The scheduler records an event when it cannot place a pod. These pods have no events at all, so no scheduler has looked at them.
kubectl describe pods -l app={{app}} --show-events
# Of the control plane's pods, `kube-scheduler-m1` is not ready, and keeps restarting.
kubectl -n kube-system get pods
# Its log has the reason: the file `/etc/kubernetes/scheduler.config` does not exist.
kubectl -n kube-system logs kube-scheduler-m1
# The scheduler's kubeconfig is named `scheduler.conf`.
ls /etc/kubernetes
# Correct the path in the manifest, because a static pod cannot be changed through the API. The kubelet then restarts the scheduler.
sed -i 's/scheduler.config/scheduler.conf/' /etc/kubernetes/manifests/kube-scheduler.yaml
{{end if}}
{{if cause: taint}}
# Read the events at the end. `FailedScheduling` says that the only node has an untolerated taint.
kubectl describe pods -l app={{app}} --show-events
# The node has the taint `maintenance=true:NoSchedule`.
kubectl describe node m1 | grep Taints
# The trailing `-` removes the taint. A toleration would help only this deployment, and the next one would be Pending again.
kubectl taint node m1 maintenance-
{{end if}}
{{if cause: resources}}
# The `FailedScheduling` event at the end says `Insufficient cpu`. Under `Requests`, each pod asks for `cpu: 100`, which is 100 whole CPUs.
kubectl describe pods -l app={{app}} --show-events
# Compare that with what the node can offer to pods.
kubectl describe node m1 | grep -A5 Allocatable
# A tenth of a CPU is `100m`. Change the deployment's pod template, and the deployment replaces the pods.
kubectl set resources deployment {{app}} --requests cpu=100m
{{end if}}
# The scheduler picks up Pending pods by itself. This command returns when both replicas are available.
kubectl rollout status deployment/{{app}}
