/** The settings of kube-controller-manager and kube-scheduler. Notation: row.ts. */
import { SERVERS } from "./shared.ts";
import { harmless, notice, removed, type Row, works } from "./row.ts";

const ELECTED: readonly Row[] = [
  ...SERVERS,
  works(`--bind-address --kubeconfig --leader-elect=true --leader-elect-lease-duration
    --leader-elect-renew-deadline --leader-elect-retry-period --secure-port`),
  harmless(
    "it serves only its health endpoints, which need no credentials",
    `--authentication-kubeconfig --authentication-skip-lookup=false --authentication-token-webhook-cache-ttl
    --authentication-tolerate-lookup-failure=false --authorization-kubeconfig
    --authorization-webhook-cache-authorized-ttl --authorization-webhook-cache-unauthorized-ttl --client-ca-file
    --requestheader-allowed-names --requestheader-client-ca-file --requestheader-extra-headers-prefix
    --requestheader-group-headers --requestheader-uid-headers --requestheader-username-headers`,
  ),
  notice(
    "it serves only its health endpoints, with a self-signed certificate that is not stored",
    `--authorization-always-allow-paths --cert-dir --tls-cert-file --tls-private-key-file --tls-sni-cert-key`,
  ),
  harmless(
    "it tunes connections for a load that a lab does not have",
    `--kube-api-burst --kube-api-content-type --kube-api-qps`,
  ),
  notice(
    "leader election always uses the Lease of the program's name in kube-system",
    `--leader-elect-resource-lock=leases --leader-elect-resource-name --leader-elect-resource-namespace=kube-system`,
  ),
  notice("it connects to the server that its kubeconfig names", `--master`),
  notice("its log has one level", `--v=0`),
];

const RECONCILING = "the controllers reconcile all their objects after every change";

export const CONTROLLER_MANAGER: readonly Row[] = [
  ...ELECTED,
  works(`--allocate-node-cidrs=false --cluster-cidr --cluster-signing-cert-file --cluster-signing-duration
    --cluster-signing-key-file --controllers --node-monitor-grace-period --root-ca-file
    --service-account-private-key-file --use-service-account-credentials=false`),
  removed("serviceSyncsFlagRemoved", harmless(RECONCILING, `--concurrent-service-syncs`)),
  harmless(
    RECONCILING,
    `--concurrent-cron-job-syncs --concurrent-daemonset-syncs --concurrent-deployment-syncs
    --concurrent-device-taint-eviction-syncs --concurrent-disruption-syncs --concurrent-resourceclaim-syncs
    --concurrent-endpoint-syncs --concurrent-ephemeralvolume-syncs --concurrent-gc-syncs
    --concurrent-horizontal-pod-autoscaler-syncs --concurrent-job-syncs --concurrent-namespace-syncs
    --concurrent-rc-syncs --concurrent-replicaset-syncs --concurrent-resource-quota-syncs
    --concurrent-service-endpoint-syncs --concurrent-serviceaccount-token-syncs
    --concurrent-statefulset-syncs --concurrent-ttl-after-finished-syncs
    --concurrent-validating-admission-policy-status-syncs --controller-start-interval
    --endpoint-updates-batch-period --endpointslice-updates-batch-period --min-resync-period
    --mirroring-concurrent-service-endpoint-syncs --mirroring-endpointslice-updates-batch-period
    --namespace-sync-period --node-monitor-period --node-sync-period --pvclaimbinder-sync-period
    --resource-quota-sync-period`,
  ),
  harmless("the controllers stop at once", `--controller-shutdown-timeout`),
  harmless("a lab has no cloud provider", `--cluster-name --configure-cloud-routes=true --route-reconciliation-period`),
  notice(
    "a lab has no cloud provider",
    `--cloud-config --cloud-provider --external-cloud-volume-plugin --enable-leader-migration=false
    --leader-migration-config`,
  ),
  harmless(
    "no volume has real storage",
    `--attach-detach-reconcile-sync-period --disable-attach-detach-reconcile-sync=false
    --disable-force-detach-on-timeout=false --enable-dynamic-provisioning=true --flex-volume-plugin-dir
    --pv-recycler-increment-timeout-nfs --pv-recycler-minimum-timeout-hostpath --pv-recycler-minimum-timeout-nfs
    --pv-recycler-pod-template-filepath-hostpath --pv-recycler-pod-template-filepath-nfs
    --pv-recycler-timeout-increment-hostpath`,
  ),
  notice("no volume is provisioned", `--enable-hostpath-provisioner=false`),
  harmless(
    "autoscalers have no metrics",
    `--horizontal-pod-autoscaler-cpu-initialization-period --horizontal-pod-autoscaler-downscale-stabilization
    --horizontal-pod-autoscaler-initial-readiness-delay --horizontal-pod-autoscaler-sync-period
    --horizontal-pod-autoscaler-tolerance`,
  ),
  harmless(
    "it keeps pod ranges out of the Service range, and simulated pods receive no traffic",
    `--service-cluster-ip-range`,
  ),
  notice(
    "every node gets an IPv4 range of size /24",
    `--cidr-allocator-type=RangeAllocator --node-cidr-mask-size=24 --node-cidr-mask-size-ipv4=24
    --node-cidr-mask-size-ipv6`,
  ),
  notice(
    "all signers use --cluster-signing-cert-file and --cluster-signing-key-file",
    `--cluster-signing-kube-apiserver-client-cert-file --cluster-signing-kube-apiserver-client-key-file
    --cluster-signing-kubelet-client-cert-file --cluster-signing-kubelet-client-key-file
    --cluster-signing-kubelet-serving-cert-file --cluster-signing-kubelet-serving-key-file
    --cluster-signing-legacy-unknown-cert-file --cluster-signing-legacy-unknown-key-file`,
  ),
  notice(
    "all nodes have the same grace period, and evictions have no rate limit and no zones",
    `--large-cluster-size-threshold --node-eviction-rate --node-startup-grace-period --secondary-node-eviction-rate
    --unhealthy-zone-threshold`,
  ),
  notice(
    "the size of EndpointSlices cannot be configured",
    `--max-endpoints-per-slice --mirroring-max-endpoints-per-subset`,
  ),
  notice(
    "terminated pods and unused tokens are not cleaned up",
    `--terminated-pod-gc-threshold --legacy-service-account-token-clean-up-period`,
  ),
  notice("only --controllers turns off the garbage collector", `--enable-garbage-collector=true`),
];

export const SCHEDULER: readonly Row[] = [
  ...ELECTED,
  works(`--config clientConnection.kubeconfig leaderElection.leaderElect leaderElection.leaseDuration
    leaderElection.renewDeadline leaderElection.retryPeriod`),
  harmless(
    "it tunes connections for a load that a lab does not have",
    `clientConnection.acceptContentTypes clientConnection.burst clientConnection.contentType clientConnection.qps`,
  ),
  harmless(
    "every pending pod is tried on every node after every change",
    `--pod-max-in-unschedulable-pods-duration delayCacheUntilActive parallelism percentageOfNodesToScore
    podInitialBackoffSeconds podMaxBackoffSeconds`,
  ),
  notice(
    "leader election always uses the Lease of the program's name in kube-system",
    `leaderElection.resourceLock=leases leaderElection.resourceName=kube-scheduler
    leaderElection.resourceNamespace=kube-system`,
  ),
  notice(
    "there is one profile, default-scheduler, with fixed plugins",
    `profiles.schedulerName=default-scheduler profiles.percentageOfNodesToScore profiles.pluginConfig
    profiles.plugins extenders`,
  ),
  notice("it serves no Go profiles", `enableContentionProfiling=false enableProfiling=false`),
  notice("it writes no configuration file", `--write-config-to`),
];
