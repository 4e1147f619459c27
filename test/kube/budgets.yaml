apiVersion: v1
kind: Namespace
metadata: {name: budgets}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: own, namespace: budgets}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: counted, namespace: budgets}
spec:
  replicas: 3
  selector: {matchLabels: {app: counted}}
  template:
    metadata: {labels: {app: counted}}
    spec: {containers: [{name: c, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: bare, namespace: budgets}
spec: {serviceAccountName: own, containers: [{name: c, image: nginx}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: all, namespace: budgets}
spec: {minAvailable: 4, selector: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: half, namespace: budgets}
spec: {minAvailable: 50%, selector: {matchLabels: {app: counted}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: half-missing, namespace: budgets}
spec: {maxUnavailable: 50%, selector: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: no-demand, namespace: budgets}
spec: {selector: {matchLabels: {app: counted}}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: nobody, namespace: budgets}
spec: {minAvailable: 1}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: one-missing, namespace: budgets, labels: {kept: "yes"}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: counted}}}
