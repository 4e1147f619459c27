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
    - metadata: { name: data }
      spec:
        resources:
          requests: { storage: 1Gi }
