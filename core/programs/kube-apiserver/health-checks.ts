/** The checks of /healthz, /livez and /readyz, with kube-apiserver's names and in its order. */
import { hasChange } from "../../base/platform/kubernetes-changes/index.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { EtcdHealth, type HealthCheck } from "../../kubernetes/server/http/health.ts";
import { informerSyncFailure } from "../../kubernetes/server/http/informer-sync.ts";
import type { Storage } from "./create-api.ts";
import type { EtcdLink } from "./etcd-link.ts";
import type { Settings } from "./settings.ts";

const READY_ONLY = ["readyz"] as const;

/** The post-start hooks before and after "storage-readiness". Those for features that the lab lacks always pass. */
const EARLY_HOOKS = `start-apiserver-admission-initializer generic-apiserver-start-informers
  priority-and-fairness-config-consumer priority-and-fairness-filter storage-object-count-tracker-hook
  start-apiextensions-informers start-apiextensions-controllers crd-informer-synced start-system-namespaces-controller
  peer-endpoint-reconciler-controller start-cluster-authentication-info-controller
  start-kube-apiserver-identity-lease-controller start-kube-apiserver-identity-lease-garbage-collector`;
const LATE_HOOKS = `start-legacy-token-tracking-controller start-service-ip-repair-controllers rbac/bootstrap-roles
  scheduling/bootstrap-system-priority-classes priority-and-fairness-config-producer bootstrap-controller
  start-kubernetes-service-cidr-controller start-kube-aggregator-informers apiservice-status-local-available-controller
  apiservice-status-remote-available-controller apiservice-registration-controller apiservice-discovery-controller
  kube-apiserver-autoregistration`;
const OPENAPI_HOOKS = "apiservice-openapi-controller apiservice-openapiv3-controller";
/** These hooks finish when the cluster's initial objects exist. */
const BOOTSTRAP_HOOKS = ["start-system-namespaces-controller", "rbac/bootstrap-roles"];

export function healthChecks(
  settings: Settings,
  { api, etcds, readiness }: Storage,
  state: { readonly bootstrapped: boolean; readonly ending: boolean },
): HealthCheck[] {
  const passing = (name: string): HealthCheck => ({ name, failure: () => "" });
  const hook = (name: string, isFinished: () => boolean): HealthCheck => ({
    name: `poststarthook/${name}`,
    failure: () => (isFinished() ? "" : "not finished"),
  });
  const hooks = (names: string): HealthCheck[] =>
    names.split(/\s+/).map((name) => hook(name, () => state.bootstrapped || !BOOTSTRAP_HOOKS.includes(name)));
  const overrides = hasChange(api.release, "etcdOverrideChecks") ? distinct(etcds.slice(1)) : [];
  const reloads = settings.reloadsEncryption;
  return [
    passing("ping"),
    passing("log"),
    { ...passing("loopback-serving-certificate"), pages: ["healthz", "livez"] },
    ...etcdChecks(settings, etcds[0]!, "etcd", "etcd-readiness"),
    ...overrides.flatMap((etcd, index) =>
      etcdChecks(settings, etcd, `etcd-override-${index}`, `etcd-override-readiness-${index}`),
    ),
    ...(reloads ? [{ ...passing("kms-providers"), pages: ["healthz", "readyz"] }] : []),
    { name: "informer-sync", pages: READY_ONLY, failure: () => informerSyncFailure(api) },
    ...(reloads ? hooks("start-encryption-provider-config-automatic-reload") : []),
    ...hooks(EARLY_HOOKS),
    ...(readiness === undefined ? [] : [hook("storage-readiness", () => readiness.isFinished)]),
    ...hooks(LATE_HOOKS),
    passing("autoregister-completion"),
    ...hooks(OPENAPI_HOOKS),
    { name: "shutdown", pages: READY_ONLY, failure: () => (state.ending ? "process is shutting down" : "") },
  ];
}

function etcdChecks({ etcd }: Settings, { store }: EtcdLink, name: string, readinessName: string): HealthCheck[] {
  const key = `${etcd.root}/health`;
  const health = new EtcdHealth(store, key, nodeClock, etcd.healthMs);
  // /readyz runs both checks every second, and with the same timeout one read answers both.
  const readiness = etcd.readyMs === etcd.healthMs ? health : new EtcdHealth(store, key, nodeClock, etcd.readyMs);
  return [
    { name, group: "etcd", failure: () => health.failure() },
    { name: readinessName, group: "etcd-readiness", pages: READY_ONLY, failure: () => readiness.failure() },
  ];
}

/** Overrides that name the same servers, in any order, share their checks. */
function distinct(etcds: readonly EtcdLink[]): EtcdLink[] {
  return [...new Map(etcds.map((etcd) => [etcd.servers.toSorted().join(";"), etcd])).values()];
}
