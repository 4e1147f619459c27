/** Joins what etcd stores about each pod with what runs on the hosts, and goes back to a step of the story. Pure. */
import {
  isFailing,
  type StoredPod,
  type StoredWorkload,
  type StoryStep,
} from "../../../core/contract/control-plane/workloads.ts";
import { withUnlisted, type Work } from "../../derive/work.ts";

/**
 * waiting: it has no node. missing: etcd says that it runs, but it does not. unstored: it runs, but etcd does not have it.
 */
export type PodState =
  | "waiting"
  | "starting"
  | "running"
  | "stopping"
  | "completed"
  | "failed"
  | "missing"
  | "unstored";

export interface DrawnPod {
  readonly uid: string;
  /** "" if the lab has only counted it */
  readonly name: string;
  /** the name of its Deployment or other workload; its own name if it has none */
  readonly group: string;
  /** such as "shop/", if another namespace has a group of that name; otherwise "" */
  readonly prefix: string;
  /** "" if it has no node, or its node is no host of the lab */
  readonly host: string;
  readonly state: PodState;
  readonly stored: StoredPod | undefined;
}

function stateOf(pod: StoredPod, isRunning: boolean): PodState {
  const { node, phase, runs, terminating } = pod;
  if (node === "") return "waiting";
  if (phase === "Succeeded") return "completed";
  if (phase === "Failed") return "failed";
  if (runs && !isRunning) return "missing";
  if (terminating === true) return "stopping";
  if (isRunning) return "running";
  return isFailing(pod) ? "failed" : "starting";
}

/** @returns for each object, a prefix such as "shop/" if another namespace has that name too. The default namespace needs none. */
export function prefixes(
  objects: readonly Pick<StoredPod, "namespace" | "name">[],
): (object: Pick<StoredPod, "namespace" | "name">) => string {
  const namespaces = new Map<string, Set<string>>();
  for (const { namespace, name } of objects)
    namespaces.set(name, (namespaces.get(name) ?? new Set<string>()).add(namespace));
  return ({ namespace, name }) =>
    (namespaces.get(name)?.size ?? 0) > 1 && namespace !== "default" ? `${namespace}/` : "";
}

export function groupBy(pods: readonly DrawnPod[], keyOf: (pod: DrawnPod) => string): DrawnPod[][] {
  const groups = new Map<string, DrawnPod[]>();
  for (const pod of pods) {
    const key = keyOf(pod);
    if (groups.get(key)?.push(pod) === undefined) groups.set(key, [pod]);
  }
  return [...groups.values()];
}

/** Every pod, also above the limit of listed pods. The oldest first, so that a new pod does not move the others. */
export function podsOf(work: Work): DrawnPod[] {
  const { stored, running } = withUnlisted(work);
  const workloads = new Map(stored.workloads.map((workload) => [workload.uid, workload]));
  const hosts = new Map(stored.nodes.map(({ name, host }) => [name, host]));
  const others = new Map(running.map((pod) => [pod.uid, pod]));
  const rootOf = (pod: StoredPod): StoredPod | StoredWorkload => {
    const owner = workloads.get(pod.owner);
    return workloads.get(owner?.owner ?? "") ?? owner ?? pod;
  };
  const prefixOf = prefixes([...stored.workloads, ...stored.pods.map(rootOf)]);
  const pods = stored.pods
    .toSorted((a, b) => a.created - b.created)
    .map((pod): DrawnPod => {
      const [group, prefix] = [rootOf(pod).name, prefixOf(rootOf(pod))];
      // A restore can bring back a pod from before it had a node.
      const runsOn = others.get(pod.uid)?.host;
      others.delete(pod.uid);
      const state = pod.node === "" && runsOn !== undefined ? "unstored" : stateOf(pod, runsOn !== undefined);
      return {
        uid: pod.uid,
        name: pod.name,
        group,
        prefix,
        host: runsOn ?? hosts.get(pod.node) ?? "",
        state,
        stored: pod,
      };
    });
  // Without nodes, the lab has not been able to read etcd yet.
  const isComplete = stored.isPartial !== true && stored.nodes.length > 0;
  const unstored = [...others.values()].map(({ uid, name, host }): DrawnPod => {
    const group = name.replace(/(-\w{8,10})?-\w{5}$/, "");
    return { uid, name, group, prefix: "", host, state: isComplete ? "unstored" : "running", stored: undefined };
  });
  return [...pods, ...unstored];
}

/** The state before these steps happened. An object that they deleted stays deleted, because nothing remembers it. */
export function before(work: Work, steps: readonly StoryStep[]): Work {
  const { stored, running } = withUnlisted(work);
  const done = steps.filter(({ outcome }) => outcome === "done");
  if (done.length === 0) return { stored, running };
  // A step with too many names to list did the same to all new pods.
  const firstPods = new Map(
    done.map((step) => [step, stored.pods.find(({ name }) => name === step.names[0])?.created ?? Infinity]),
  );
  const stepOf = (
    action: StoryStep["action"],
    kind: string,
    { namespace, name, created }: StoredPod | StoredWorkload,
  ): StoryStep | undefined =>
    done.find(
      (step) =>
        step.action === action &&
        step.kind === kind &&
        (step.namespace ?? namespace) === namespace &&
        (step.names.includes(name) ||
          (step.count > step.names.length && kind === "Pod" && created >= firstPods.get(step)!)),
    );
  const stopped = new Set<string>();
  const pods = stored.pods.flatMap((pod): StoredPod[] => {
    const has = (action: StoryStep["action"]): boolean => stepOf(action, "Pod", pod) !== undefined;
    if (!(["create", "bind", "start", "fail", "leave"] as const).some(has)) return [pod];
    stopped.add(pod.uid);
    if (has("create")) return [];
    return [{ ...pod, phase: "Pending", runs: false, reason: "", node: has("bind") ? "" : pod.node }];
  });
  const owners = new Map(stored.workloads.map(({ uid, owner }) => [uid, owner]));
  const workloads = stored.workloads.flatMap((workload): StoredWorkload[] => {
    if (stepOf("create", workload.kind, workload) !== undefined) return [];
    const own = pods.filter(
      ({ owner, runs }) => runs && (owner === workload.uid || owners.get(owner) === workload.uid),
    );
    const desired = stepOf("scale", workload.kind, workload)?.replicas?.[0] ?? workload.desired;
    return [
      {
        ...workload,
        desired,
        actual: workload.kind === "Job" ? workload.actual : Math.min(workload.actual, own.length),
      },
    ];
  });
  return { stored: { ...stored, workloads, pods }, running: running.filter(({ uid }) => !stopped.has(uid)) };
}
