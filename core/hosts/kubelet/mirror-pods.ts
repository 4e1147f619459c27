/**
 * What the kubelet reports to a reachable API server: its Node, the node lease, and a mirror pod for each static pod,
 * so that `kubectl get pods` lists them. Deleting a mirror pod does not affect the static pod, and the mirror is
 * recreated immediately (kubernetes pkg/kubelet/{kubelet_node_status,pod/mirror_client}.go).
 */
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { type KubeClient, MERGE_PATCH } from "../../kubernetes/client/kube-client.ts";
import { ApiError } from "../../kubernetes/server/api-error.ts";
import { conditionOf } from "../../kubernetes/server/objects/conditions.ts";
import { textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { Klog } from "./klog.ts";
import { type NodeFacts, nodeStatus } from "./node-status.ts";
import { type PodStatuses, timeText } from "./pod-status.ts";
import type { PodEvent, PodWorker } from "./pod-worker.ts";
import type { KubeletSettings } from "./settings.ts";
import { type KubeObject, MIRROR } from "../../kubernetes/schema/index.ts";
import type { StaticPod } from "./static-pod.ts";

type Json = Record<string, unknown>;
interface Found {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly uid: string;
    readonly resourceVersion: string;
    readonly annotations?: Readonly<Record<string, string>>;
    readonly deletionTimestamp?: string;
  };
  readonly status?: Json;
}

const BEAT_MS = 10_000;
/** A status without a change is reported this often: the default of nodeStatusReportFrequency. */
const REPORT_MS = 5 * 60_000;
/** The delay after a change, so that changes close together are reported together. */
const SOON_MS = 150;
/** The initial retry interval while the API server is starting. */
const FIRST_RETRY_MS = 500;
const RETRY_MS = 2000;
/** How often a real kubelet retries its Lease. It logs other errors far more often, which would fill a lab's journal. */
const COMPLAINT_MS = 7000;
const LEASE_S = 40;
const LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
const EVENTS_WAITING_MAX = 50;

export interface MirrorOptions extends NodeFacts, Pick<KubeletSettings, "labels" | "taints"> {
  readonly client: KubeClient;
  readonly clock: Clock;
  readonly log: Klog;
  readonly statuses: PodStatuses;
  readonly workers: () => readonly PodWorker[];
  readonly onRegistered: () => void;
}

export class MirrorPods {
  private timer: Timer | undefined;
  private dueAt = Infinity;
  private busy = false;
  private over = false;
  private beatenAt = -Infinity;
  private reportedAt = -Infinity;
  private nodeUid = "";
  private complainedAt = -Infinity;
  /** as last reported */
  private problem: string | undefined;
  private stopWatch: (() => void) | undefined;
  private events: { readonly event: PodEvent; readonly pod: StaticPod; readonly at: number }[] = [];
  private eventCount = 0;

  constructor(private readonly options: MirrorOptions) {
    this.wakeIn(SOON_MS);
  }

  get isRegistered(): boolean {
    return this.nodeUid !== "";
  }

  changed(): void {
    this.wakeIn(SOON_MS);
  }

  report(pod: StaticPod, event: PodEvent): void {
    if (this.events.length >= EVENTS_WAITING_MAX) this.events.shift();
    this.events.push({ event, pod, at: this.options.clock.now() });
    this.changed();
  }

  stop(): void {
    this.over = true;
    this.timer?.cancel();
    this.stopWatch?.();
  }

  private wakeIn(ms: number): void {
    const { clock } = this.options;
    const at = clock.monotonic() + ms;
    if (this.over || (this.timer !== undefined && this.dueAt <= at)) return;
    this.timer?.cancel();
    this.dueAt = at;
    this.timer = clock.after(ms, () => {
      this.timer = undefined;
      void this.round();
    });
  }

  private async round(): Promise<void> {
    if (this.over) return;
    if (this.busy) return this.wakeIn(SOON_MS);
    this.busy = true;
    let next: number;
    try {
      await this.sync(this.options.client);
      this.complainedAt = -Infinity;
      // A round between two heartbeats must not postpone the next heartbeat.
      next = Math.max(0, this.beatenAt + BEAT_MS - this.options.clock.monotonic());
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      next = this.isRegistered || error.code === 403 ? RETRY_MS : FIRST_RETRY_MS;
      this.failed(error);
    } finally {
      this.busy = false;
    }
    this.wakeIn(next);
  }

  /** Logs what each of a real kubelet's loops logs while its requests fail. */
  private failed({ code, message }: ApiError): void {
    const { clock, log, node, client, workers } = this.options;
    if (this.over || clock.monotonic() - this.complainedAt < COMPLAINT_MS) return;
    this.complainedAt = clock.monotonic();
    if (this.isRegistered)
      log.error(
        "kubelet_node_status.go:474",
        "Error updating node status, will retry",
        `error getting node "${node}": ${message}`,
      );
    else {
      const detail = code === 403 ? ", error getting existing node" : "";
      const missing = `node "${node}" not found`;
      log.error("kubelet_node_status.go:108", `Unable to register node with API server${detail}`, message, { node });
      for (const _ of workers())
        log.error("kubelet.go:3516", "Unable to register mirror pod because node is not registered yet", missing, {
          node,
        });
      log.error(
        "eviction_manager.go:297",
        "Eviction manager: failed to get summary stats",
        `failed to get node info: ${missing}`,
      );
    }
    client.find("GET", `${LEASES}/${node}?timeout=10s`).catch((error: unknown) => {
      if (!this.over)
        log.error("controller.go:201", "Failed to ensure lease exists, will retry", (error as Error).message, {
          interval: "7s",
        });
    });
  }

  private async sync(client: KubeClient): Promise<void> {
    const { clock, node } = this.options;
    if (clock.monotonic() - this.beatenAt >= BEAT_MS - 1000 || this.options.problem() !== this.problem) {
      await this.beat(client);
      this.beatenAt = clock.monotonic();
    }
    const path = `/api/v1/pods?fieldSelector=spec.nodeName%3D${encodeURIComponent(node)}`;
    const list = await client.call<{
      readonly items: readonly Found[];
      readonly metadata: { readonly resourceVersion: string };
    }>("GET", path);
    this.stopWatch ??= client.watch(
      `${path}&watch=true&resourceVersion=${list.metadata.resourceVersion}`,
      (_, pod) => void (pod.metadata.annotations?.[MIRROR] === undefined || this.changed()),
      () => {
        this.stopWatch = undefined;
        this.wakeIn(RETRY_MS);
      },
    );
    const mirrors = new Map(
      list.items
        .filter((one) => one.metadata.annotations?.[MIRROR] !== undefined)
        .map((one) => [`${one.metadata.namespace}/${one.metadata.name}`, one]),
    );
    for (const worker of this.options.workers()) {
      const key = `${worker.pod.namespace}/${worker.pod.name}`;
      // A mirror stays until its pod has stopped, so an API server never deletes its own mirror.
      if (!worker.terminating) await this.mirror(client, worker, mirrors.get(key));
      mirrors.delete(key);
    }
    for (const orphan of mirrors.values()) await this.remove(client, orphan);
    await this.reportEvents(client);
  }

  private async mirror(client: KubeClient, worker: PodWorker, found: Found | undefined): Promise<void> {
    const { pod } = worker;
    const path = `/api/v1/namespaces/${pod.namespace}/pods`;
    let known = found;
    if (
      known !== undefined &&
      (known.metadata.annotations?.[MIRROR] !== pod.uid || known.metadata.deletionTimestamp !== undefined)
    ) {
      this.options.log.info("mirror_client.go:138", "Deleting a mirror pod", {
        pod: `${pod.namespace}/${pod.name}`,
        podUID: known.metadata.uid,
      });
      await this.remove(client, known);
      known = undefined;
    }
    if (known === undefined) {
      const { uid: _, ...metadata } = pod.object.metadata;
      const ownerReferences = [
        { apiVersion: "v1", kind: "Node", name: this.options.node, uid: this.nodeUid, controller: true },
      ];
      known = await client.call<Found>("POST", path, {
        body: {
          ...pod.object,
          metadata: {
            ...metadata,
            annotations: {
              ...metadata.annotations,
              [MIRROR]: pod.uid,
              "kubernetes.io/config.seen": new Date(this.options.clock.now()).toISOString().replace("Z", "000000Z"),
            },
            ownerReferences,
          },
          status: {},
        },
      });
    }
    const status = this.options.statuses.of(worker);
    if (sameStatus(known.status, status)) return;
    await client.call("PATCH", `${path}/${pod.name}/status`, {
      body: { metadata: { uid: known.metadata.uid }, status },
      type: MERGE_PATCH,
    });
  }

  private async remove(client: KubeClient, { metadata }: Found): Promise<void> {
    try {
      await client.call("DELETE", `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`, {
        body: {
          apiVersion: "v1",
          kind: "DeleteOptions",
          gracePeriodSeconds: 0,
          preconditions: { uid: metadata.uid },
        },
      });
    } catch (error) {
      // Another client changed it first.
      if (!(error instanceof ApiError) || (error.code !== 404 && error.code !== 409)) throw error;
    }
  }

  /** Creates the Node, or reads the Node that exists. */
  private async register(client: KubeClient): Promise<KubeObject> {
    const { node, clock, log, taints, labels } = this.options;
    const usual = {
      "beta.kubernetes.io/arch": "amd64",
      "beta.kubernetes.io/os": "linux",
      "kubernetes.io/arch": "amd64",
      "kubernetes.io/hostname": node,
      "kubernetes.io/os": "linux",
    };
    const metadata = {
      name: node,
      labels: { ...usual, ...labels },
      annotations: { "quorum-lab/kubelet": "runs this node's static pods; all other pods are simulated" },
    };
    // Register with a status: a Node without a Ready condition shows as "Unknown", which a real kubelet's never does.
    const status = nodeStatus(undefined, this.options, timeText(clock.now()));
    const body = { apiVersion: "v1", kind: "Node", metadata, spec: { taints }, status };
    const found = await client.call<KubeObject>("POST", "/api/v1/nodes", { body }).catch((error: unknown) => {
      if (!(error instanceof ApiError) || (error.code !== 409 && error.code !== 403)) throw error;
      return client.call<KubeObject>("GET", `/api/v1/nodes/${node}`);
    });
    log.info("kubelet_node_status.go:78", "Successfully registered node", { node });
    this.nodeUid = found.metadata.uid!;
    this.options.onRegistered();
    return found;
  }

  /** Renews the Node's Lease, and reports its status. A deleted Node is not recreated until the kubelet restarts. */
  private async beat(client: KubeClient): Promise<void> {
    const { node, clock } = this.options;
    const path = `/api/v1/nodes/${node}`;
    const found = this.isRegistered ? await client.call<KubeObject>("GET", path) : await this.register(client);
    this.nodeUid = found.metadata.uid!;
    const [now, problem] = [clock.now(), this.options.problem()];
    const spec = {
      holderIdentity: node,
      leaseDurationSeconds: LEASE_S,
      renewTime: new Date(now).toISOString().replace("Z", "000Z"),
    };
    const lease = {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: { name: node, namespace: "kube-node-lease" },
      spec,
    };
    if ((await client.find("PATCH", `${LEASES}/${node}`, { body: { spec }, type: MERGE_PATCH })) === undefined)
      await client.call("POST", LEASES, { body: lease });
    const stored = found["status"] as Json | undefined;
    const statusAt = (time: string): Json => nodeStatus(stored, this.options, time);
    const isCurrent = sameStatus(stored, statusAt(textAt(conditionOf(found, "Ready"), "lastHeartbeatTime")));
    if (!isCurrent || clock.monotonic() - this.reportedAt >= REPORT_MS) {
      await client.call("PATCH", `${path}/status`, { body: { status: statusAt(timeText(now)) }, type: MERGE_PATCH });
      this.reportedAt = clock.monotonic();
    }
    this.problem = problem;
  }

  private async reportEvents(client: KubeClient): Promise<void> {
    while (this.events.length > 0) {
      const { event, pod, at } = this.events[0]!;
      const time = timeText(at);
      await client.call("POST", `/api/v1/namespaces/${pod.namespace}/events`, {
        body: {
          apiVersion: "v1",
          kind: "Event",
          metadata: {
            name: `${pod.name}.${(BigInt(Math.round(at)) * 1_000_000n + BigInt(++this.eventCount)).toString(16)}`,
            namespace: pod.namespace,
          },
          involvedObject: {
            apiVersion: "v1",
            kind: "Pod",
            name: pod.name,
            namespace: pod.namespace,
            uid: pod.uid,
            ...(event.container !== "" && { fieldPath: `spec.containers{${event.container}}` }),
          },
          reason: event.reason,
          message: event.message,
          type: event.type,
          source: { component: "kubelet", host: this.options.node },
          reportingComponent: "kubelet",
          reportingInstance: this.options.node,
          firstTimestamp: time,
          lastTimestamp: time,
          count: 1,
        },
      });
      this.events.shift();
    }
  }
}

/** Whether the API server's copy contains all wanted fields. It may have additional ones. */
function sameStatus(known: unknown, wanted: unknown): boolean {
  if (Array.isArray(wanted))
    return (
      Array.isArray(known) && known.length === wanted.length && wanted.every((one, at) => sameStatus(known[at], one))
    );
  if (typeof wanted !== "object" || wanted === null)
    return (
      known === wanted ||
      ((known === undefined || known === null) && (wanted === null || wanted === false || wanted === 0))
    );
  const from = typeof known === "object" && known !== null ? (known as Json) : {};
  if (
    "state" in wanted &&
    Object.keys((from["state"] as Json | undefined) ?? {}).join() !==
      Object.keys((wanted as Json)["state"] as Json).join()
  )
    return false;
  return Object.entries(wanted).every(([name, one]) => sameStatus(from[name], one));
}
