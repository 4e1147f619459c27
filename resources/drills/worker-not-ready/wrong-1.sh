# title: Delete the node, and it registers anew
# fails: kubelet because /exits/
# fails: ready because /prints 1/
# costs: A kubelet that does not start registers nothing. The node's labels and taints are gone as well.
kubectl delete node m2
