# title: Deleting the Node object makes its kubelet register again
# fails: kubelet because /does not respond/
# fails: ready because /reports: m1 is Ready$/
# costs: A kubelet that does not start registers nothing. The node's labels and taints are gone as well.
kubectl delete node m2
