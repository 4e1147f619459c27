/** The settings of kube-apiserver. The flags that work are defined by its parser, which adds these to them. Notation: row.ts. */
import { SERVERS } from "./shared.ts";
import { harmless, notice, removed, type Row } from "./row.ts";

/** The first value of a flag also gives its type: boolean, number or duration. */
export const APISERVER: readonly Row[] = [
  ...SERVERS,
  harmless(
    "it tunes the server for a load that a lab does not have",
    `--default-watch-cache-size=100 --watch-cache-sizes --delete-collection-workers=1
    --max-connection-bytes-per-sec=0 --goaway-chance --etcd-count-metric-poll-period=1m0s
    --etcd-db-metric-poll-interval=30s`,
  ),
  harmless("each API server registers itself in etcd, so their number is not needed", `--apiserver-count=1`),
  harmless(
    "it tunes the batches of the audit log, whose events are written one by one",
    `--audit-log-batch-buffer-size --audit-log-batch-max-size --audit-log-batch-max-wait
    --audit-log-batch-throttle-burst --audit-log-batch-throttle-enable=false --audit-log-batch-throttle-qps
    --audit-log-mode`,
  ),
  notice(
    "the audit log is one JSON file, which is never rotated or truncated",
    `--audit-log-compress=false --audit-log-format=json --audit-log-maxage=0 --audit-log-maxbackup=0
    --audit-log-maxsize=0 --audit-log-truncate-enabled=false --audit-log-truncate-max-batch-size
    --audit-log-truncate-max-event-size --audit-log-version=audit.k8s.io/v1`,
  ),
  notice(
    "audit events are written only to --audit-log-path",
    `--audit-webhook-batch-buffer-size --audit-webhook-batch-max-size --audit-webhook-batch-max-wait
    --audit-webhook-batch-throttle-burst --audit-webhook-batch-throttle-enable=true
    --audit-webhook-batch-throttle-qps --audit-webhook-config-file --audit-webhook-initial-backoff
    --audit-webhook-mode --audit-webhook-truncate-enabled=false --audit-webhook-truncate-max-batch-size
    --audit-webhook-truncate-max-event-size --audit-webhook-version`,
  ),
  notice(
    "it authenticates only with certificates, a front proxy, and static, bootstrap and service account tokens",
    `--authentication-config --authentication-token-webhook-cache-ttl=2m0s --authentication-token-webhook-config-file
    --authentication-token-webhook-version --oidc-ca-file --oidc-client-id --oidc-groups-claim --oidc-groups-prefix
    --oidc-issuer-url --oidc-required-claim --oidc-signing-algs --oidc-username-claim --oidc-username-prefix`,
  ),
  notice("it takes no UID from a front proxy", `--requestheader-uid-headers`),
  notice(
    "it authorizes only with the modes of --authorization-mode",
    `--authorization-always-allow=false --authorization-config --authorization-policy-file
    --authorization-webhook-cache-authorized-ttl=5m0s --authorization-webhook-cache-unauthorized-ttl=30s
    --authorization-webhook-config-file --authorization-webhook-version`,
  ),
  harmless(
    "it concerns the tokens that are mounted in pods, and no container runs",
    `--service-account-extend-token-expiration=true`,
  ),
  notice(
    "it signs tokens with its own key, and always looks up their service account",
    `--service-account-jwks-uri --service-account-lookup=true --service-account-signing-endpoint`,
  ),
  notice(
    "admission plugins can only be enabled and disabled, and have their default settings",
    `--admission-control --admission-control-config-file --default-not-ready-toleration-seconds=300
    --default-unreachable-toleration-seconds=300`,
  ),
  notice("privileged containers are always allowed", `--allow-privileged=true`),
  notice(
    "requests are never queued or limited",
    `--enable-priority-and-fairness=false --max-mutating-requests-inflight=200 --max-requests-inflight=400`,
  ),
  notice(
    "its timeouts are fixed",
    `--request-timeout=1m0s|1m|60s --min-request-timeout=1800 --kubelet-timeout=5s --livez-grace-period=0s
    --shutdown-send-retry-after=false
    --shutdown-watch-termination-grace-period=0s`,
  ),
  notice(
    "it always serves the same API groups, and does not serve the logs of its host",
    `--runtime-config --enable-logs-handler=false --emulation-forward-compatible=false
    --runtime-config-emulation-forward-compatible=false`,
  ),
  harmless(
    "it tunes coordinated leader election, which is off by default",
    `--coordinated-leadership-lease-duration=15s --coordinated-leadership-renew-deadline=10s
    --coordinated-leadership-retry-period=2s`,
  ),
  notice("deletions always cascade", `--enable-garbage-collector=true`),
  harmless(
    "no request is forwarded to an extension API server",
    `--aggregator-reject-forwarding-redirect=true --enable-aggregator-routing=false`,
  ),
  notice(
    "it connects directly to etcd, webhooks and port 10250 of kubelets, and never to other API servers",
    `--egress-selector-config-file --kubelet-port=10250 --peer-advertise-ip --peer-advertise-port --peer-ca-file`,
  ),
  notice(
    "the kubernetes Service is always a ClusterIP Service, whose endpoints follow the API servers' leases",
    `--endpoint-reconciler-type=lease --kubernetes-service-node-port`,
  ),
  notice(
    "it has one serving certificate and one address, and adds no headers for browsers",
    `--tls-sni-cert-key --external-hostname --cors-allowed-origins --strict-transport-security-directives`,
  ),
  removed("apiserverCloudFlagsRemoved", notice("a lab has no cloud provider", `--cloud-config --cloud-provider`)),
  notice("it exports no traces, and has no debug socket", `--tracing-config-file --debug-socket-path`),
];

/** The plugins that can be enabled and disabled are in server/admission. */
export const ENABLED_PLUGINS: readonly Row[] = [
  harmless("it admits everything", `AlwaysAdmit`),
  notice(
    "the admission plugin is not implemented",
    `CertificateApproval CertificateSigning ClusterTrustBundleAttest DefaultIngressClass DenyServiceExternalIPs
    EventRateLimit ExtendedResourceToleration ImagePolicyWebhook JobValidation LimitPodHardAntiAffinityTopology
    MutatingAdmissionPolicy NamespaceAutoProvision NamespaceExists NodeDeclaredFeatureValidator
    OwnerReferencesPermissionEnforcement PodGroupProtection PodGroupWorkloadExists PodNodeSelector PodResizeValidator
    PodTolerationRestriction PodTopologyLabels ValidatingAdmissionPolicy`,
  ),
];

export const DISABLED_PLUGINS: readonly Row[] = [
  notice(
    "the admission plugin is always enabled",
    `DefaultStorageClass DefaultTolerationSeconds NamespaceLifecycle NodeRestriction StorageObjectInUseProtection
    TaintNodesByCondition`,
  ),
];
