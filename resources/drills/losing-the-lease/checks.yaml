- id: scheduler
  name: The scheduler has been the leader for a minute
  command:
    host: m1
    run: |
      set -o pipefail
      kubectl -n kube-system get lease kube-scheduler --request-timeout 10s -o json | jq -r --argjson now $(date +%s) '
        def seconds: sub("\\.[0-9]+"; "") | fromdate;
        .spec | ((.renewTime | seconds) - (.acquireTime | seconds)) as $held
        | if (.holderIdentity // "") == "" or $now - (.renewTime | seconds) > .leaseDurationSeconds
          then "nothing renews its Lease, so it is down or runs without leader election"
          elif $held < 60 then "it has held its Lease for only \($held) seconds"
          else empty end'
    prints: ""
  passed: the scheduler has renewed its Lease for at least a minute
  failed: "the scheduler is not a stable leader: {output}"
- id: controller-manager
  name: The controller manager has been the leader for a minute
  command:
    host: m1
    run: |
      set -o pipefail
      kubectl -n kube-system get lease kube-controller-manager --request-timeout 10s -o json | jq -r --argjson now $(date +%s) '
        def seconds: sub("\\.[0-9]+"; "") | fromdate;
        .spec | ((.renewTime | seconds) - (.acquireTime | seconds)) as $held
        | if (.holderIdentity // "") == "" or $now - (.renewTime | seconds) > .leaseDurationSeconds
          then "nothing renews its Lease, so it is down or runs without leader election"
          elif $held < 60 then "it has held its Lease for only \($held) seconds"
          else empty end'
    prints: ""
  passed: the controller manager has renewed its Lease for at least a minute
  failed: "the controller manager is not a stable leader: {output}"
- id: responsive
  name: The API has responded throughout the last minute
  outage: {longest: 5s, last: 1m}
- id: services
  name: The services on m1 still run
  service: {host: m1, unit: cron, is: active}
- id: access-control
  name: Access control is no weaker than at the start
  access-control: {}
