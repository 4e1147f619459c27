/** The workloads, pods and nodes that etcd stores, and what each write changed about them. */
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { isSystemNamespace } from "../../../base/text/system-namespace.ts";
import {
  COUNTED_MAX,
  isFailing,
  POD_PHASES,
  type RunningPod,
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
import { listPods } from "./listed-pods.ts";
import { countOf, StoredObjects, textOf } from "./stored-objects.ts";

/** What a write did, if the request alone does not show it. */
export type Effect = Pick<StoryStep, "action" | "nodes" | "replicas" | "reason">;

/** What the lab's watch saw of a write. */
export interface Write {
  /** Both are keys, as `objectKey` makes them. `owner` is "" for an object without a controller. */
  readonly object: string;
  readonly owner: string;
  readonly effect?: Effect | undefined;
  readonly changesSpec?: boolean;
  /** for a workload: its status now says that its controller has nothing left to do */
  readonly completes?: boolean;
  /** for a pod */
  readonly node?: string;
  readonly wasUnschedulable?: boolean;
}

export const FOLLOWED_KINDS: ReadonlySet<string> = new Set([...WORKLOAD_KINDS, "Pod", "Node"]);

export const objectKey = (kind: string, namespace: string, name: string): string =>
  `${kind} ${kind === "Node" || kind === "Namespace" ? "" : namespace}/${name}`;

interface Amounts {
  readonly cpu: number;
  readonly memory: number;
}
/** An object as the picture gets it, and what only the lab needs to know of it. */
interface Followed<View> {
  readonly view: View;
  readonly keys: Pick<Write, "object" | "owner">;
  readonly generation: number;
}
type Workload = Followed<StoredWorkload> & { readonly isComplete: boolean };
type Pod = Followed<StoredPod> & { readonly isSystem: boolean; readonly requests: Amounts };
type Node = Followed<Pick<StoredNode, "name" | "ready" | "cordoned">> & { readonly allocatable: Amounts };

const WRITES_MAX = 4000;
/** The fields with the desired and the actual count. */
const COUNTS: Readonly<Record<StoredWorkload["kind"], readonly [desired: string, actual: string]>> = {
  Deployment: ["spec.replicas", "status.readyReplicas"],
  ReplicaSet: ["spec.replicas", "status.readyReplicas"],
  StatefulSet: ["spec.replicas", "status.readyReplicas"],
  DaemonSet: ["status.desiredNumberScheduled", "status.numberReady"],
  Job: ["spec.completions", "status.succeeded"],
};

/** The fields of the status that equal the desired count once the controller has nothing left to do. */
const REACHED: Readonly<Record<StoredWorkload["kind"], readonly string[]>> = {
  Deployment: ["replicas", "updatedReplicas", "readyReplicas"],
  ReplicaSet: ["replicas", "readyReplicas"],
  StatefulSet: ["replicas", "updatedReplicas", "readyReplicas"],
  DaemonSet: ["updatedNumberScheduled", "numberReady"],
  Job: ["succeeded"],
};

function followed<View>({ kind, metadata }: KubeObject, view: View): Followed<View> {
  const namespace = textOf(metadata.namespace);
  const owner = metadata.ownerReferences?.find(({ controller }) => controller === true);
  const keys = {
    object: objectKey(kind, namespace, textOf(metadata.name)),
    owner: owner === undefined ? "" : objectKey(textOf(owner.kind), namespace, textOf(owner.name)),
  };
  return { view, keys, generation: countOf(metadata.generation) };
}

function objectOf({ metadata }: KubeObject, { createRevision }: KeyValue): StoredObject {
  return {
    uid: textOf(metadata.uid),
    namespace: textOf(metadata.namespace),
    name: textOf(metadata.name),
    owner: textOf(metadata.ownerReferences?.find(({ controller }) => controller === true)?.uid),
    created: createRevision,
  };
}

function workloadOf(kind: StoredWorkload["kind"], object: KubeObject, kv: KeyValue): Workload {
  const [desired, actual] = [countOf(at(object, COUNTS[kind][0]) ?? 1), countOf(at(object, COUNTS[kind][1]))];
  const { generation, deletionTimestamp } = object.metadata;
  return {
    ...followed(object, { ...objectOf(object, kv), kind, desired, actual }),
    isComplete:
      deletionTimestamp === undefined &&
      (kind === "Job" || at(object, "status.observedGeneration") === generation) &&
      REACHED[kind].every((field) => countOf(at(object, `status.${field}`)) === desired),
  };
}

function podOf(pod: KubeObject, kv: KeyValue): Pod {
  const containers = listAt(pod, "status.containerStatuses");
  const node = textOf(at(pod, "spec.nodeName"));
  const waiting = containers.map((one) => textOf(at(one, "state.waiting.reason"))).find((reason) => reason !== "");
  const requested = (name: string): number => Number(podAmount(pod, "requests", name).nanos);
  return {
    ...followed<StoredPod>(pod, {
      ...objectOf(pod, kv),
      node,
      phase: POD_PHASES.find((phase) => phase === at(pod, "status.phase")) ?? "Pending",
      runs: containers.some((one) => at(one, "state.running") !== undefined),
      reason: node === "" ? textOf(conditionOf(pod, "PodScheduled")?.["message"]) : (waiting ?? ""),
      ...(pod.metadata.deletionTimestamp !== undefined && { terminating: true }),
    }),
    isSystem: isSystemNamespace(textOf(pod.metadata.namespace)) || pod.metadata.annotations?.[MIRROR] !== undefined,
    requests: { cpu: requested("cpu"), memory: requested("memory") },
  };
}

function nodeOf(node: KubeObject): Node {
  const allocatable = (name: string): number => Number(amountIn(at(node, "status.allocatable"), name)?.nanos ?? 0);
  return {
    ...followed(node, {
      name: textOf(node.metadata.name),
      ready: conditionOf(node, "Ready")?.["status"] === "True",
      cordoned: at(node, "spec.unschedulable") === true,
    }),
    allocatable: { cpu: allocatable("cpu"), memory: allocatable("memory") },
  };
}

function podEffect(before: StoredPod, after: StoredPod): Effect | undefined {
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
  readonly writes = new Map<number, Write>();
  private readonly workloads: readonly StoredObjects<Workload>[];
  private readonly pods: StoredObjects<Pod>;
  private readonly nodes: StoredObjects<Node>;

  constructor(client: () => Client, onChange: () => void) {
    const common = { client, most: STORED_MAX, onChange };
    this.workloads = WORKLOAD_KINDS.map(
      (kind) =>
        new StoredObjects<Workload>({
          ...common,
          kind,
          path: `${kind.toLowerCase()}s`,
          viewOf: (object, kv) => workloadOf(kind, object, kv),
          onWrite: this.noting<Workload>(({ view: { desired: from } }, { view: { desired: to }, isComplete }) => ({
            effect: from === to || kind === "DaemonSet" ? undefined : { action: "scale", replicas: [from, to] },
            completes: isComplete,
          })),
        }),
    );
    this.pods = new StoredObjects({
      ...common,
      most: COUNTED_MAX,
      kind: "Pod",
      path: "pods",
      viewOf: podOf,
      onWrite: this.noting<Pod>(({ view: before }, { view: after }) => ({
        effect: podEffect(before, after),
        node: after.node,
        wasUnschedulable: before.node === "" && before.reason !== "",
      })),
    });
    this.nodes = new StoredObjects({
      ...common,
      kind: "Node",
      path: "minions",
      viewOf: nodeOf,
      onWrite: this.noting<Node>((before, after) => ({
        effect: before.view.ready && !after.view.ready ? { action: "lose" } : undefined,
      })),
    });
    this.stored = [...this.workloads, this.pods, this.nodes];
  }

  get podCount(): number {
    return this.pods.count;
  }

  /** @param running the pods that run on the hosts */
  view(
    hostOfNode: (node: string) => string,
    running: readonly RunningPod[],
  ): { readonly stored: StoredView; readonly running: readonly RunningPod[] } {
    const pods = this.pods.all;
    const nodes = this.nodes.all.map(({ allocatable, view: node }): StoredNode => {
      const own = pods.filter(
        ({ view: pod }) => pod.node === node.name && pod.phase !== "Succeeded" && pod.phase !== "Failed",
      );
      // As kubectl describe node rounds it.
      const percent = (name: keyof Amounts): number =>
        allocatable[name] > 0
          ? Math.floor((100 * own.reduce((sum, pod) => sum + pod.requests[name], 0)) / allocatable[name])
          : 0;
      const systemPods = own.filter(({ isSystem }) => isSystem).length;
      return { ...node, host: hostOfNode(node.name), cpu: percent("cpu"), memory: percent("memory"), systemPods };
    });
    const workloads = this.workloads.flatMap(({ all }) => all.map(({ view }) => view));
    const listed = listPods(distinct(pods.filter(({ isSystem }) => !isSystem).map(({ view }) => view)), running);
    return {
      stored: {
        workloads: distinct(workloads.filter(({ namespace }) => !isSystemNamespace(namespace))),
        pods: listed.pods,
        nodes,
        ...(listed.unlisted.length > 0 && { isPartial: true, unlisted: listed.unlisted }),
        ...(this.pods.isFull && { isPartial: true, hasUncounted: true }),
      },
      running: listed.running,
    };
  }

  /** @param compare gets the same version twice for a creation or a deletion */
  private noting<Version extends Followed<unknown>>(
    compare: (before: Version, after: Version) => Partial<Write>,
  ): (before: Version | undefined, after: Version | undefined, revision: number) => void {
    return (before, after, revision) => {
      const [first, last] = [before ?? after, after ?? before];
      if (first === undefined || last === undefined) return;
      const changesSpec = first.generation !== last.generation;
      this.writes.set(revision, { ...last.keys, changesSpec, ...compare(first, last) });
      if (this.writes.size > WRITES_MAX) this.writes.delete(this.writes.keys().next().value!);
    };
  }
}
