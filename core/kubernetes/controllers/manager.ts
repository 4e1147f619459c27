/** The controller manager. Its controllers are level-triggered: every change makes them reconcile all objects. */
import { NO_RESPONSE } from "../client/kube-client.ts";
import { ApiError } from "../server/api-error.ts";
import { syncAutoscalers } from "./autoscaler.ts";
import { approveRequests, type Signing, signRequests } from "./certificates.ts";
import type { Cluster } from "./cluster.ts";
import { syncCronJobs } from "./workloads/cronjobs.ts";
import { syncDaemonSets } from "./workloads/daemonset.ts";
import { syncDeployments } from "./workloads/deployment.ts";
import { syncBudgets } from "./disruption.ts";
import { mirrorEndpoints } from "./endpoint-mirrors.ts";
import { syncEndpoints } from "./endpoints.ts";
import { collectGarbage, type Found, hasProgressed, mayHaveGarbage } from "./garbage-collector.ts";
import { syncJobs } from "./workloads/jobs.ts";
import { emptyNamespaces } from "./namespace-deletion.ts";
import { ensureNamespaceDefaults } from "./namespaces.ts";
import { allocateNodeCidrs } from "./node-cidrs.ts";
import { NodeLifecycle } from "./nodes.ts";
import { syncQuotas } from "./quota.ts";
import { syncReplicaSets } from "./workloads/replicaset.ts";
import { syncStatefulSets } from "./workloads/statefulset.ts";
import { cleanTokens, ClusterInfoSigner } from "./tokens.ts";
import { syncVolumes } from "./volumes.ts";
import type { KeyObject } from "node:crypto";
import { fillAccountSecrets } from "./account-secrets.ts";

export interface ManagerOptions {
  /** the CA with which pods verify the API server; "" if unknown */
  readonly rootCa: string;
  /** the host's wall-clock time, for certificates and tokens; defaults to the cluster's clock */
  readonly hostTime?: () => number;
  /** if absent, no CSR is approved or signed */
  readonly signing?: Signing;
  /** --service-account-private-key-file; if absent, no token Secret is populated */
  readonly accountKey?: KeyObject | undefined;
  /** --cluster-cidr, if pod CIDRs are allocated to nodes */
  readonly podRange?: string;
  /** --node-monitor-grace-period */
  readonly nodeGraceMs?: number;
  /** --controllers, by their short names */
  readonly isOn: (controller: string) => boolean;
}

/** The controllers that `isOn` turns on and off. */
export const CONTROLLER_NAMES = [
  ...["bootstrapsigner", "tokencleaner", "serviceaccount", "serviceaccount-token", "csrapproving", "csrsigning"],
  ...["nodeipam", "nodelifecycle", "horizontalpodautoscaling", "deployment", "replicaset", "daemonset", "statefulset"],
  ...["cronjob", "job", "endpoint", "endpointslicemirroring", "disruption", "resourcequota", "persistentvolume-binder"],
  ...["namespace", "garbagecollector"],
];

/** The sync interval without changes, needed to detect missed node heartbeats. */
export const IDLE_MS = 5000;
/** The garbage collector lists everything, so it runs only after a deletion or at this interval. */
const GARBAGE_MS = 15_000;
const AGAIN_MS = 1000;

/** @param leads the controllers run only while this returns true */
export function manage(cluster: Cluster, options: ManagerOptions, leads: () => boolean = () => true): void {
  const { rootCa, signing, podRange, accountKey, isOn, hostTime = () => cluster.clock.now() } = options;
  const [claims, leftOut, served] = [new Map<string, string>(), new Map<string, number>(), new Set<string>()];
  const nodes = new NodeLifecycle(cluster, options.nodeGraceMs);
  const signer = new ClusterInfoSigner(cluster);
  let garbage = { at: -Infinity, deletions: 0, succeeded: false };
  let polled: readonly Found[] = [];
  /** Some controllers return the ms until their next sync. */
  const controllers: Readonly<Record<string, (cluster: Cluster) => Promise<unknown> | undefined>> = {
    bootstrapsigner: () => signer.sync(hostTime()),
    tokencleaner: () => cleanTokens(cluster, hostTime()),
    "serviceaccount-token": () => accountKey && fillAccountSecrets(cluster, accountKey, rootCa),
    csrapproving: () => signing && approveRequests(cluster),
    csrsigning: () => signing && signRequests(cluster, signing, hostTime()),
    nodeipam: () => (podRange === undefined ? undefined : allocateNodeCidrs(cluster, podRange)),
    horizontalpodautoscaling: syncAutoscalers,
    deployment: syncDeployments,
    replicaset: syncReplicaSets,
    daemonset: syncDaemonSets,
    statefulset: syncStatefulSets,
    endpoint: () => syncEndpoints(cluster, served),
    endpointslicemirroring: mirrorEndpoints,
    disruption: syncBudgets,
    resourcequota: syncQuotas,
    "persistentvolume-binder": () => syncVolumes(cluster, claims),
    cronjob: () => syncCronJobs(cluster, leftOut),
    job: syncJobs,
    nodelifecycle: () => nodes.sync(),
    garbagecollector: async () => {
      const now = cluster.clock.monotonic();
      const isQuiet = cluster.deletions === garbage.deletions && !(await hasProgressed(cluster, polled));
      if (isQuiet && now - garbage.at < GARBAGE_MS) return polled.length > 0 ? AGAIN_MS : IDLE_MS;
      polled = [];
      // after a failure, a watch cache may be unable to fill, and a request for it would block the other controllers
      const isRoutine = isQuiet && garbage.succeeded;
      garbage = { at: now, deletions: cluster.deletions, succeeded: false };
      if (!isRoutine || (await mayHaveGarbage(cluster))) polled = await collectGarbage(cluster);
      garbage.succeeded = true;
      return polled.length > 0 ? AGAIN_MS : IDLE_MS;
    },
  };
  cluster.repeat(async () => {
    let next = IDLE_MS;
    let failure: ApiError | undefined;
    for (const [name, sync] of Object.entries(controllers)) {
      if (!leads() || !cluster.filled) break;
      try {
        const ms = isOn(name) ? await cluster.reconcile(name, undefined, async () => sync(cluster)) : undefined;
        if (typeof ms === "number") next = Math.min(next, ms);
      } catch (error) {
        // a rejected request of one controller does not block the others
        if (!(error instanceof ApiError) || error.code === NO_RESPONSE || error.code > 500) throw error;
        failure ??= error;
      }
      await cluster.settle();
    }
    if (failure !== undefined) throw failure;
    return next;
  });
  // runs in its own loop, because a pod that another controller creates waits for its namespace's service account
  cluster.repeat(async () => {
    if (leads() && isOn("serviceaccount")) await ensureNamespaceDefaults(cluster, rootCa);
    return IDLE_MS;
  });
  // runs in its own loop, because a namespace can have thousands of objects
  cluster.repeat(async () => {
    if (!leads() || !isOn("namespace")) return IDLE_MS;
    return (await cluster.reconcile("namespace", undefined, () => emptyNamespaces(cluster))) ? AGAIN_MS : IDLE_MS;
  });
}
