# Prometheus alerts on the metrics of `quorum-lab backup check --metrics-file`.
# The limits suit a daily backup that is checked within 12 hours. Test changes with:
#   promtool test rules etcd-backup.rules_test.yaml
groups:
  - name: etcd-backup
    rules:
      - alert: EtcdBackupNotRestorable
        expr: quorum_lab_backup_restorable == 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} found no etcd backup that will restore."

      # A usable backup restores, is recent, and has the cluster's data. This also fires if the check cannot tell.
      - alert: EtcdBackupNotUsable
        expr: quorum_lab_backup_requirement_met == 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} has no evidence that its etcd backup meets the requirement {{ $labels.requirement }}."

      # Only a check with --pki has this metric.
      - alert: EtcdBackupPkiIncomplete
        expr: quorum_lab_backup_pki_complete == 0
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} cannot confirm that the saved keys and files are enough to rebuild the control plane. The job's log has the gaps."

      - alert: EtcdBackupTooOld
        expr: time() - quorum_lab_backup_newest_timestamp_seconds > 36 * 3600
        labels:
          severity: critical
        annotations:
          summary: "The newest etcd backup that {{ $labels.check }} on {{ $labels.instance }} has verified is {{ $value | humanizeDuration }} old."

      - alert: EtcdBackupCheckError
        expr: quorum_lab_backup_finding{level="error"} == 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} reports an error for the rule {{ $labels.rule }}. The job's log has the fix."

      # Other warnings, such as plaintext-secrets, describe the cluster and not its backups.
      - alert: EtcdBackupAnomaly
        expr: quorum_lab_backup_finding{level="warning", rule=~"failed-backups|cluster|collapse|schedule|revision|object-drop|deltas|unchecked|data-directory|memory|file|startup|pages|digest|v2-keys|partial|contents|system-namespace|decoding|alarms|age|token|encryption-keys|restore|pki|pki-ca|pki-front-proxy-ca|pki-etcd-ca|pki-service-account|pki-encryption|pki-files"} == 1
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} reports a warning for the rule {{ $labels.rule }}. The job's log has the fix."

      # The check cannot know which cluster is yours, so the other metrics may describe the wrong cluster.
      - alert: EtcdBackupOtherCluster
        expr: quorum_lab_backup_files{result="other-cluster"} > 0
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} found the backups of several clusters in one directory."

      # node_exporter goes on serving the last file after the job has stopped running.
      - alert: EtcdBackupCheckStale
        expr: time() - quorum_lab_backup_check_timestamp_seconds > 26 * 3600
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.check }} on {{ $labels.instance }} has not run for {{ $value | humanizeDuration }}."

      - alert: EtcdBackupCheckAbsent
        expr: absent(quorum_lab_backup_check_timestamp_seconds)
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: Prometheus has no metrics of any etcd backup check.

      # absent() does not notice the loss of one check among several.
      - alert: EtcdBackupCheckDisappeared
        expr: |
          group by (check, instance) (max_over_time(quorum_lab_backup_check_timestamp_seconds[2d]))
            unless on (check, instance) quorum_lab_backup_check_timestamp_seconds
        for: 1h
        labels:
          severity: warning
        annotations:
          summary: "The metrics of {{ $labels.check }} on {{ $labels.instance }} have disappeared."
