# The lesson powers off the host of the active scheduler. That must not be m1, which has the load balancer.
mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/
