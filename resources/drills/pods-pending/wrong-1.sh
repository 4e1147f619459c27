# title: With only one node, setting nodeName solves the problem
# fails: placed because /bypasses the scheduler: m1/
# costs: These pods bypass the problem, and the next deployment runs into it again.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"nodeName":"m1"}}}}'
