apiVersion: v1
kind: Service
metadata: { name: etcd }
spec:
  ports: [{ port: 2381 }]
---
apiVersion: v1
kind: Endpoints
metadata: { name: etcd }
subsets:
  - addresses: [{ ip: 10.0.0.1 }, { ip: 10.0.0.2 }]
    ports: [{ port: 2381 }]
