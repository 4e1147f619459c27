# The contents of the namespace that real-cluster.test.ts deletes and recovers.
apiVersion: v1
kind: Namespace
metadata: {name: legacy, labels: {team: orders}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: legacy}, data: {mode: "on", zip: "01234", owner: "Zoë ✓", app.conf: "listen 80;\n  root /srv; \n"}, binaryData: {blob: AAEC/w==}}
---
{apiVersion: v1, kind: Secret, metadata: {name: db-password, namespace: legacy}, stringData: {password: made-up}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, namespace: legacy}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: reader, namespace: legacy}, rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}]}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader, namespace: legacy}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}, subjects: [{kind: ServiceAccount, name: web, namespace: legacy}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: legacy}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers:
      - {name: web, image: "web:1.4", ports: [{containerPort: 80, name: http}], envFrom: [{configMapRef: {name: settings}}], resources: {requests: {cpu: 100m, memory: 128Mi}}, readinessProbe: {httpGet: {path: /, port: http}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web, namespace: legacy}, spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: pg, namespace: legacy}, spec: {clusterIP: None, selector: {app: pg}}}
---
{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: web, namespace: legacy}, spec: {rules: [{host: legacy.example.com, http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}]}}]}}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: deny, namespace: legacy}, spec: {podSelector: {}}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web, namespace: legacy}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
---
{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web, namespace: legacy}, spec: {minReplicas: 2, maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, metrics: [{type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 70}}}], behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: pv-legacy}, spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], storageClassName: manual, claimRef: {namespace: legacy, name: data-pg-0}, csi: {driver: csi.example.com, volumeHandle: vol-legacy}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: pg, namespace: legacy}
spec:
  serviceName: pg
  selector: {matchLabels: {app: pg}}
  template:
    metadata: {labels: {app: pg}}
    spec: {containers: [{name: pg, image: "postgres:17", volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}}
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: report, namespace: legacy}, spec: {schedule: "17 3 * * *", suspend: true, jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: r, image: "busybox:1.37"}]}}}}}}
---
{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, namespace: legacy}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: m, image: "migrate:1"}]}}}}
---
{apiVersion: v1, kind: Pod, metadata: {name: debug, namespace: legacy}, spec: {serviceAccountName: web, containers: [{name: sh, image: "busybox:1.37"}]}}
---
{apiVersion: shop.example.com/v1, kind: Database, metadata: {name: orders, namespace: legacy}, spec: {engine: postgres, bytes: 9007199254740993, extra: {"on": "yes", a: [1, 0.5, {b: "2"}]}}}
