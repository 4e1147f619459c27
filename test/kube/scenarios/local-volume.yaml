apiVersion: v1
kind: PersistentVolume
metadata: { name: disk }
spec:
  storageClassName: local
  accessModes: [ReadWriteOnce]
  capacity: { storage: 1Gi }
  hostPath: { path: /data }
