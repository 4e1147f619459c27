# title: With only one node, setting nodeName solves the problem
# fails: placed because /bypasses the scheduler: m1/
# costs: These pods get past the cause, and the next deployment meets it again.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeName":"m1"}}}}'
