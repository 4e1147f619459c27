/** The workloads, pods and nodes that etcd stores, and what each write changed about them. */
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { isSystemNamespace } from "../../../base/text/system-namespace.ts";
import {
  isFailing,
  POD_PHASES,
  STORED_MAX,
  type StoredNode,
  type StoredObject,
  type StoredPod,
  type StoredView,
  type StoredWorkload,
  type StoryStep,
  WORKLOAD_KINDS,
} from "../../../contract/control-plane/workloads.ts";
import type { Client } from "../../../etcd/client/index.ts";
import { type KubeObject, MIRROR } from "../../../kubernetes/schema/index.ts";
import { amountIn, podAmount } from "../../../kubernetes/server/objects/amounts.ts";
import { conditionOf } from "../../../kubernetes/server/objects/conditions.ts";
import { at, listAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { countOf, StoredObjects, textOf } from "./stored-objects.ts";

/** What a write did, if the request alone does not show it. */
export type Effect = Pick<StoryStep, "action" | "nodes" | "replicas" | "reason">;

interface Amounts {
  readonly cpu: number;
  readonly memory: number;
}
type Pod = StoredPod & { readonly isSystem: boolean; readonly requests: Amounts };
type Node = Pick<StoredNode, "name" | "ready" | "cordoned"> & { readonly allocatable: Amounts };

const EFFECTS_MAX = 2000;
/** The fields with the desired and the actual count. */
const COUNTS: Readonly<Record<StoredWorkload["kind"], readonly [desired: string, actual: string]>> = {
  Deployment: ["spec.replicas", "status.readyReplicas"],
  ReplicaSet: ["spec.replicas", "status.readyReplicas"],
  StatefulSet: ["spec.replicas", "status.readyReplicas"],
  DaemonSet: ["status.desiredNumberScheduled", "status.numberReady"],
  Job: ["spec.completions", "status.succeeded"],
};

function objectOf({ metadata }: KubeObject, { createRevision }: KeyValue): StoredObject {
  return {
    uid: textOf(metadata.uid),
    namespace: textOf(metadata.namespace),
    name: textOf(metadata.name),
    owner: textOf(metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid),
    created: createRevision,
  };
}

function podOf(pod: KubeObject, kv: KeyValue): Pod {
  const containers = listAt(pod, "status.containerStatuses");
  const node = textOf(at(pod, "spec.nodeName"));
  const waiting = containers.map((one) => textOf(at(one, "state.waiting.reason"))).find((reason) => reason !== "");
  const requested = (name: string): number => Number(podAmount(pod, "requests", name).nanos);
  return {
    ...objectOf(pod, kv),
    node,
    phase: POD_PHASES.find((phase) => phase === at(pod, "status.phase")) ?? "Pending",
    runs: containers.some((one) => at(one, "state.running") !== undefined),
    reason: node === "" ? textOf(conditionOf(pod, "PodScheduled")?.["message"]) : (waiting ?? ""),
    ...(pod.metadata.deletionTimestamp !== undefined && { terminating: true }),
    isSystem: isSystemNamespace(textOf(pod.metadata.namespace)) || pod.metadata.annotations?.[MIRROR] !== undefined,
    requests: { cpu: requested("cpu"), memory: requested("memory") },
  };
}

function nodeOf(node: KubeObject): Node {
  const allocatable = (name: string): number => Number(amountIn(at(node, "status.allocatable"), name)?.nanos ?? 0);
  return {
    name: textOf(node.metadata.name),
    ready: conditionOf(node, "Ready")?.["status"] === "True",
    cordoned: at(node, "spec.unschedulable") === true,
    allocatable: { cpu: allocatable("cpu"), memory: allocatable("memory") },
  };
}

function podEffect(before: Pod, after: Pod): Effect | undefined {
  if (before.node === "" && after.node !== "") return { action: "bind", nodes: [after.node] };
  if (after.node === "" && before.reason === "" && after.reason !== "") return { action: "leave" };
  // Only the first failure, because a crash loop goes on for ever.
  if (before.phase === "Pending" && !isFailing(before) && isFailing(after))
    return { action: "fail", reason: after.reason };
  return before.phase === "Pending" && !before.runs && after.runs ? { action: "start" } : undefined;
}

/** A key can hold a copy of another object. */
const distinct = <View extends StoredObject>(views: readonly View[]): View[] => [
  ...new Map(views.map((view) => [view.uid, view])).values(),
];

export class Workloads {
  readonly stored: readonly Pick<StoredObjects<unknown>, "read" | "take" | "forget">[];
  /** by revision */
  readonly effects = new Map<number, Effect>();
  private readonly workloads: readonly StoredObjects<StoredWorkload>[];
  private readonly pods: StoredObjects<Pod>;
  private readonly nodes: StoredObjects<Node>;

  constructor(client: () => Client, onChange: () => void) {
    const common = { client, most: STORED_MAX, onChange };
    this.workloads = WORKLOAD_KINDS.map(
      (kind) =>
        new StoredObjects<StoredWorkload>({
          ...common,
          kind,
          path: `${kind.toLowerCase()}s`,
          viewOf: (object, kv) => {
            const [desired, actual] = COUNTS[kind];
            return {
              ...objectOf(object, kv),
              kind,
              desired: countOf(at(object, desired) ?? 1),
              actual: countOf(at(object, actual)),
            };
          },
          onUpdate: (before, { desired }, revision) => {
            if (before.desired !== desired && kind !== "DaemonSet")
              this.note(revision, { action: "scale", replicas: [before.desired, desired] });
          },
        }),
    );
    this.pods = new StoredObjects({
      ...common,
      kind: "Pod",
      path: "pods",
      viewOf: podOf,
      onUpdate: (before, after, revision) => this.note(revision, podEffect(before, after)),
    });
    this.nodes = new StoredObjects({
      ...common,
      kind: "Node",
      path: "minions",
      viewOf: nodeOf,
      onUpdate: (before, after, revision) =>
        this.note(revision, before.ready && !after.ready ? { action: "lose" } : undefined),
    });
    this.stored = [...this.workloads, this.pods, this.nodes];
  }

  view(hostOfNode: (node: string) => string): StoredView {
    const pods = this.pods.all;
    const nodes = this.nodes.all.map(({ allocatable, ...node }): StoredNode => {
      const own = pods.filter((pod) => pod.node === node.name && pod.phase !== "Succeeded" && pod.phase !== "Failed");
      // As kubectl describe node rounds it.
      const percent = (name: keyof Amounts): number =>
        allocatable[name] > 0
          ? Math.floor((100 * own.reduce((sum, pod) => sum + pod.requests[name], 0)) / allocatable[name])
          : 0;
      const systemPods = own.filter(({ isSystem }) => isSystem).length;
      return { ...node, host: hostOfNode(node.name), cpu: percent("cpu"), memory: percent("memory"), systemPods };
    });
    return {
      workloads: distinct(
        this.workloads.flatMap(({ all }) => all).filter(({ namespace }) => !isSystemNamespace(namespace)),
      ),
      pods: distinct(pods.filter(({ isSystem }) => !isSystem).map(({ isSystem: _, requests: __, ...pod }) => pod)),
      nodes,
      ...(this.pods.isFull && { isPartial: true }),
    };
  }

  private note(revision: number, effect: Effect | undefined): void {
    if (effect === undefined) return;
    this.effects.set(revision, effect);
    if (this.effects.size > EFFECTS_MAX) this.effects.delete(this.effects.keys().next().value!);
  }
}
