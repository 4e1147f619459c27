/** The scheduler: assigns a node to each unscheduled pod, highest priority first. */
import type { KubeObject } from "../../schema/index.ts";
import { bound } from "../../server/registry/binding.ts";
import { conditionOf, withStatusCondition } from "../../server/objects/conditions.ts";
import { listAt, textAt } from "../../server/objects/kube-object.ts";
import type { Cluster } from "../cluster.ts";
import { isActive } from "../pods.ts";
import { claimsOf, NO_PROVISIONER, volumeFor } from "../volumes.ts";
import { decide, type Decision } from "./decision.ts";
import type { NodeInfo, Volumes } from "./fit.ts";
import { priorityOf, unfinished } from "./node-load.ts";
import { reportOf } from "./report.ts";

const NAME = "default-scheduler";
const IDLE_MS = 30_000;
/** The resources that the scheduler watches. */
export const SCHEDULED = {
  nodes: {},
  pods: {},
  persistentvolumeclaims: {},
  persistentvolumes: {},
  storageclasses: {},
} as const;

const STORAGE = ["persistentvolumeclaims", "persistentvolumes", "storageclasses"] as const;

/** All inputs to the scheduling decision for a pending pod. */
interface Situation {
  readonly places: readonly NodeInfo[];
  /** as the caches hold them: a change creates a new object */
  readonly storage: readonly KubeObject[];
}

const areSame = (a: readonly object[], b: readonly object[]): boolean =>
  a.length === b.length && a.every((one, index) => one === b[index]);

export class Scheduler {
  /** by pod UID, the bindings that the cache does not show yet */
  private readonly assumed = new Map<string, { readonly pod: KubeObject; readonly node: string }>();

  private situation: Situation = { places: [], storage: [] };
  /** unschedulable pods are retried when they or the cluster state change */
  private readonly turnedAway = new WeakMap<KubeObject, Situation>();

  /** the last report for each pending pod, by UID, so that a retry with the same result is not reported again */
  private readonly reported = new Map<string, string>();

  constructor(private readonly cluster: Cluster) {}

  /** @returns ms until the next periodic sync */
  async sync(): Promise<number> {
    const { cluster, assumed } = this;
    const unbound = cluster.podsOn("");
    const uids = new Set(unbound.map(({ metadata }) => metadata.uid));
    for (const uid of this.reported.keys()) if (!uids.has(uid)) this.reported.delete(uid);
    const waiting = unbound.filter(
      (pod) =>
        isActive(pod) &&
        !assumed.has(pod.metadata.uid!) &&
        (textAt(pod, "spec.schedulerName") || NAME) === NAME &&
        listAt(pod, "spec.schedulingGates").length === 0,
    );
    this.lookAround();
    for (const pod of waiting.sort((a, b) => priorityOf(b) - priorityOf(a))) {
      cluster.compared(NAME, pod, () => ({ "assigned nodes": [1, 0] }));
      if (this.turnedAway.get(pod) === this.situation) continue;
      const volumes = this.volumesOf(pod);
      if (volumes === undefined) continue;
      const decision = decide(pod, this.situation.places, volumes, this.cluster.release);
      if ("why" in decision) this.report(pod, decision);
      if ("node" in decision) await this.bind(pod, decision);
      else if (decision.victims !== undefined) {
        await this.turnAway(pod, decision.why);
        await this.preempt(pod, decision.victims);
        // lower-priority pods must not take the capacity that preemption is freeing
        break;
      } else {
        const { situation } = this;
        await this.turnAway(pod, decision.why);
        this.turnedAway.set(pod, situation);
      }
    }
    return IDLE_MS;
  }

  /** A node that has not changed keeps its `NodeInfo`, and with it the sums of its pods. */
  private lookAround(): void {
    const { cluster, assumed, situation } = this;
    const before = new Map(situation.places.map((place) => [place.node, place]));
    const coming = new Map<string, KubeObject[]>();
    for (const [uid, { node, pod }] of assumed) {
      const { namespace = "", name = "" } = pod.metadata;
      const cached = cluster.get("pods", namespace, name);
      if (cached?.metadata.uid !== uid || textAt(cached, "spec.nodeName") !== "") assumed.delete(uid);
      else coming.set(node, [...(coming.get(node) ?? []), cached]);
    }
    const places = cluster.all("nodes").map((node) => {
      const name = node.metadata.name!;
      const pods = [...unfinished(cluster.podsOn(name)), ...(coming.get(name) ?? [])];
      const known = before.get(node);
      return known !== undefined && areSame(known.pods, pods) ? known : { node, pods };
    });
    const storage = STORAGE.flatMap((plural) => cluster.all(plural));
    if (!areSame(places, situation.places) || !areSame(storage, situation.storage))
      this.situation = { places, storage };
  }

  private report(pod: KubeObject, decision: Decision): void {
    const fact = reportOf(pod, decision);
    const text = JSON.stringify(fact);
    if (this.reported.get(fact.uid) !== text) this.cluster.observe({ ...fact, at: this.cluster.clock.now() });
    this.reported.set(fact.uid, text);
  }

  private async bind(pod: KubeObject, decision: Decision & { readonly node: string }): Promise<void> {
    const { cluster } = this;
    const { node } = decision;
    // if another scheduler bound the pod first, the write conflicts and no event is recorded
    if (
      (await cluster.change("", "pods", pod, "binding", NAME, (found) => bound(found, node, cluster.now()))) !==
      undefined
    ) {
      this.assumed.set(pod.metadata.uid!, { pod, node });
      this.report(pod, decision);
      await cluster.report(
        pod,
        "Normal",
        "Scheduled",
        `Successfully assigned ${pod.metadata.namespace!}/${pod.metadata.name!} to ${node}`,
        NAME,
      );
    }
    this.lookAround();
  }

  private async turnAway(pod: KubeObject, message: string): Promise<void> {
    const { cluster } = this;
    if (conditionOf(pod, "PodScheduled")?.["message"] === message) return;
    await cluster.change("", "pods", pod, "status", NAME, (found) =>
      withStatusCondition(
        found,
        { type: "PodScheduled", status: "False", reason: "Unschedulable", message },
        cluster.now(),
      ),
    );
    await cluster.report(pod, "Warning", "FailedScheduling", message, NAME);
    this.lookAround();
  }

  private async preempt(pod: KubeObject, victims: readonly KubeObject[]): Promise<void> {
    for (const victim of victims.filter(isActive)) {
      await this.cluster.remove("", "pods", victim, NAME);
      await this.cluster.report(
        victim,
        "Normal",
        "Preempted",
        `Preempted by pod ${pod.metadata.uid!} on node ${textAt(victim, "spec.nodeName")}`,
        NAME,
      );
    }
  }

  /** @returns the problem with a claim, if any; undefined while a WaitForFirstConsumer claim is being bound */
  private volumesOf(pod: KubeObject): Volumes | string | undefined {
    const { cluster } = this;
    const volumes: (KubeObject | undefined)[] = [];
    for (const name of claimsOf(pod)) {
      const claim = cluster.get("persistentvolumeclaims", pod.metadata.namespace ?? "", name);
      if (claim === undefined) return `persistentvolumeclaim "${name}" not found`;
      const kind = cluster.get("storageclasses", "", textAt(claim, "spec.storageClassName"));
      if (textAt(claim, "status.phase") === "Bound")
        volumes.push(cluster.get("persistentvolumes", "", textAt(claim, "spec.volumeName")));
      else if (textAt(kind, "volumeBindingMode") !== "WaitForFirstConsumer")
        return "pod has unbound immediate PersistentVolumeClaims";
      else if (
        textAt(kind, "provisioner") !== NO_PROVISIONER ||
        volumeFor(claim, cluster.all("persistentvolumes")) !== undefined
      )
        return undefined;
      else volumes.push(undefined);
    }
    return volumes;
  }
}
