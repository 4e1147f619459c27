apiVersion: apps/v1
kind: StatefulSet
metadata: { name: broken }
spec:
  replicas: 2
  serviceName: db
  selector:
    matchLabels: { app: broken }
  template:
    metadata:
      labels: { app: broken }
    spec:
      containers: [{ name: c, image: "nginx:1.27" }]
  volumeClaimTemplates:
    # only the spec of a template is validated with the StatefulSet
    - metadata: { name: data, labels: { tier: "not valid" } }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 1Gi }
