apiVersion: v1
kind: ServiceAccount
metadata: {name: default}
---
apiVersion: v1
kind: Node
metadata: {name: n1, labels: {pool: a}}
---
apiVersion: v1
kind: Node
metadata: {name: n2, labels: {pool: a}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web, tier: front}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      initContainers: [{name: first, image: busybox}]
      containers:
        - {name: nginx, image: "nginx:1.25", ports: [{containerPort: 80}], env: [{name: MODE, value: test}]}
        - {name: dns, image: coredns, ports: [{containerPort: 53, protocol: UDP}]}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, labels: {tier: back}}
spec:
  schedule: "@daily"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: busybox}]}}}}
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {tier: front}}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, labels: {tier: back}}
data: {color: blue, log-level: info}
---
apiVersion: v1
kind: Secret
metadata: {name: keys}
stringData: {password: secret}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: readers}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: User, name: jane}]
---
apiVersion: v1
kind: Pod
metadata: {name: alone, labels: {app: alone}}
spec:
  nodeName: n1
  terminationGracePeriodSeconds: 0
  containers: [{name: a, image: busybox, resources: {requests: {memory: 1Gi}}}, {name: b, image: busybox}]
---
apiVersion: v1
kind: Pod
metadata:
  name: cache
  labels: {app: cache}
  ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: cache, uid: "1", controller: true}]
spec:
  nodeName: n2
  terminationGracePeriodSeconds: 0
  containers: [{name: a, image: redis, resources: {requests: {memory: 500Mi}}}]
  volumes: [{name: data, emptyDir: {}}]
