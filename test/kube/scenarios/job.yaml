apiVersion: batch/v1
kind: Job
metadata: { name: backup }
spec:
  podFailurePolicy:
    rules: [{ action: FailJob, onExitCodes: { operator: In, values: [3] } }]
  template:
    metadata:
      labels: { app: backup }
    spec:
      restartPolicy: Never
      containers: [{ name: c, image: busybox, command: [sh, -c, exit 3] }]
