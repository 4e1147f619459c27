# Checks the etcd backups on one node, and writes the result for that node's node_exporter.
# Adjust the image, the node and the first three host paths.
# --pki checks the archive of kubernetes-files-backup.service. Remove it and the volume "pki" unless you run that service.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: etcd-backup-check
  namespace: kube-system
spec:
  # Choose a time soon after the backup job has finished.
  schedule: "0 4 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A second attempt would find the same problem.
      backoffLimit: 0
      activeDeadlineSeconds: 3600
      template:
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          # Always the same node: a metrics file that was left on another node would go stale.
          nodeSelector:
            kubernetes.io/hostname: cp1
          tolerations:
            - key: node-role.kubernetes.io/control-plane
              operator: Exists
              effect: NoSchedule
          containers:
            - name: check
              image: registry.example.com/quorum-lab:VERSION
              args:
                - backup
                - check
                - /var/backups/etcd
                - --max-age=24h
                - --pki=/var/backups/kubernetes/latest.tar.gz
                - --metrics-file=/metrics/etcd-backup.prom
              env:
                # The last good backup is remembered in the metrics file, and here.
                - name: XDG_DATA_HOME
                  value: /state
                - name: XDG_CACHE_HOME
                  value: /cache
              resources:
                requests:
                  cpu: 100m
                  memory: 256Mi
              securityContext:
                # Snapshots are readable only by their owner.
                runAsUser: 0
                runAsGroup: 0
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities:
                  drop: [ALL]
                  add: [DAC_OVERRIDE]
              volumeMounts:
                - name: backups
                  mountPath: /var/backups/etcd
                  readOnly: true
                - name: pki
                  mountPath: /var/backups/kubernetes
                  readOnly: true
                - name: metrics
                  mountPath: /metrics
                - name: state
                  mountPath: /state
                - name: cache
                  mountPath: /cache
                # Compressed backups are unpacked here, one at a time.
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: backups
              hostPath:
                path: /var/backups/etcd
                # If it is missing, the check still runs, and reports that there is no backup.
                type: DirectoryOrCreate
            - name: pki
              hostPath:
                path: /var/backups/kubernetes
                type: DirectoryOrCreate
            # The directory that node_exporter's --collector.textfile.directory names.
            - name: metrics
              hostPath:
                path: /var/lib/prometheus/node-exporter
                type: Directory
            - name: state
              hostPath:
                path: /var/lib/etcd-backup-check
                type: DirectoryOrCreate
            - name: cache
              hostPath:
                path: /var/cache/etcd-backup-check
                type: DirectoryOrCreate
            - name: tmp
              emptyDir: {}
