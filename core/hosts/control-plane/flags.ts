/**
 * Parses the command lines of the scheduler, the controller manager and the kubelet. Every upstream flag is accepted,
 * even if it has no effect here. Pure.
 */

const LOGGING =
  "feature-gates log-(flush-frequency|(json|text)-.*) logging-format v vmodule contention-profiling kube-api-burst kube-api-content-type kube-api-qps cert-dir client-ca-file tls-.* ";
const ELECTED = `${LOGGING}(authentication|authorization|requestheader|leader-elect|permit)-.* allow-metric-labels(-manifest)? http2-max-streams-per-connection bind-address disable-http2-serving disabled-metrics emulated-version kubeconfig leader-elect master profiling secure-port show-hidden-metrics-for-version `;

/** Space-separated patterns. */
export const KNOWN_FLAGS = {
  "kube-scheduler": `${ELECTED}config pod-max-in-unschedulable-pods-duration write-config-to`,
  "kube-controller-manager":
    `${ELECTED}(cluster-signing|concurrent|horizontal-pod-autoscaler|mirroring|pv-recycler)-.* .*-(sync|batch)-period node-(cidr-mask-size.*|eviction-rate|(monitor|monitor-grace|startup-grace)-period) ` +
    "allocate-node-cidrs cloud-(config|provider) cluster-(cidr|name) configure-cloud-routes controllers enable-(dynamic-provisioning|garbage-collector|hostpath-provisioner) flex-volume-plugin-dir " +
    "large-cluster-size-threshold max-endpoints-per-slice min-resync-period root-ca-file secondary-node-eviction-rate service-account-private-key-file service-cluster-ip-range " +
    "terminated-pod-gc-threshold unhealthy-zone-threshold use-service-account-credentials cidr-allocator-type controller-start-interval disable-(attach|force)-detach-.* " +
    "enable-leader-migration external-cloud-volume-plugin leader-migration-config legacy-service-account-token-clean-up-period route-reconciliation-period",
  kubelet:
    `${LOGGING}(authentication|authorization|cgroups?|container-log|cpu|enable|event|eviction|healthz|image|registry|topology-manager)-.* (kube|system)-reserved.* .*-(cgroups|frequency) ` +
    "address allowed-unsafe-sysctls anonymous-auth bootstrap-kubeconfig cloud-(config|provider) cluster-(dns|domain) config config-dir container-runtime-endpoint enforce-node-allocatable fail-swap-on " +
    "hairpin-mode hostname-override kubeconfig make-iptables-util-chains max-(open-files|pods) node-(ip|labels) pod-(cidr|infra-container-image|manifest-path|max-pids) port protect-kernel-defaults provider-id " +
    "read-only-port register-(node|schedulable|with-taints) reserved-(cpus|memory) resolv-conf root-dir rotate-(server-)?certificates runtime-request-timeout seccomp-default serialize-image-pulls " +
    "streaming-connection-idle-timeout volume-plugin-dir (experimental|storage-driver|maximum-dead|minimum)-.* (boot|machine)-id-file (global-)?housekeeping-interval " +
    "application-metrics-count-limit container-hints containerd(-namespace)? exit-on-lock-contention fail-cgroupv1 kernel-memcg-notification local-storage-capacity-isolation lock-file " +
    "log-cadvisor-usage manifest-url(-header)? memory-manager-policy node-status-max-images oom-score-adj pods-per-core qos-reserved runonce volume-stats-agg-period",
} as const;

/** Why a component cannot start, worded as upstream words it. */
export class StartupError extends Error {
  override readonly name = "StartProblem";
  readonly code = "lab.part-start";
}

/**
 * @returns values by flag name; "true" for a flag without a value
 * @throws StartupError
 */
export function componentFlags(
  program: keyof typeof KNOWN_FLAGS,
  args: readonly string[],
): ReadonlyMap<string, string> {
  const known = new RegExp(`^(${KNOWN_FLAGS[program].split(" ").join("|")})$`);
  const flags = new Map<string, string>();
  for (let at = 0; at < args.length; at++) {
    const [, name, value] = /^--?([^=]+)(?:=(.*))?$/s.exec(args[at]!) ?? [];
    if (name === undefined) throw new StartupError(`"${program}" does not take any arguments, got ["${args[at]!}"]`);
    if (!known.test(name)) throw new StartupError(`unknown flag: --${name}`);
    flags.set(name, value ?? (args[at + 1]?.startsWith("-") === false ? args[++at]! : "true"));
  }
  return flags;
}
