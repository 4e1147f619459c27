/** Strings of the picture's pods, nodes and stored objects. They load with the picture. */
import { plural } from "../../core/base/text/numbers.ts";
import type { StoredNode, StoredPod, StoredWorkload } from "../../core/contract/control-plane/workloads.ts";

const STATES = {
  waiting: ["○", "waits for a node"],
  starting: ["○", "has a node, but has not started"],
  running: ["●", "runs"],
  stopping: ["○", "is terminating"],
  completed: ["✓", "has completed"],
  failed: ["!", "fails"],
  missing: ["✕", "is Running in the API, but does not run"],
  unstored: ["?", "runs, but etcd does not have it on this node"],
} as const;
const HINTS_MAX = 12;

interface Pod {
  readonly name: string;
  readonly prefix: string;
  readonly host: string;
  readonly state: keyof typeof STATES;
  readonly stored: StoredPod | undefined;
}

/** The scheduler lists every reason. A taint is the least telling, because the control planes always have one. */
const REASONS: readonly (readonly [RegExp, string])[] = [
  [/no nodes available/, "no nodes available"],
  [/Insufficient cpu/, "not enough CPU"],
  [/Insufficient memory/, "not enough memory"],
  [/Insufficient|Too many pods/, "not enough room"],
  [/PersistentVolumeClaim|persistentvolumeclaim|volume/, "waits for a volume"],
  [/free ports/, "its port is taken"],
  [/affinity|selector|topology/, "no node matches"],
  [/unschedulable/, "nodes cordoned"],
  [/taint/, "nodes are tainted"],
  [/gate/, "scheduling gate"],
];

export const workloadText = {
  pods: "Pods",
  signs: Object.fromEntries(Object.entries(STATES).map(([state, [sign]]) => [state, sign])),
  times: (count: number) => ` ×${count}`,
  more: (count: number) => `${count} more`,
  count: (count: number) => plural(count, "pod"),
  podHint: (pods: readonly Pod[]) => {
    const named = pods.filter(({ name }) => name !== "").slice(0, HINTS_MAX);
    const lines = named.map(
      ({ name, prefix, host, state, stored }) =>
        `Pod ${prefix}${name}${host === "" ? "" : ` on ${host}`} ${STATES[state][1]}${stored?.reason ? `: ${stored.reason}` : "."}`,
    );
    if (named.length === 0) return `${plural(pods.length, "pod")}. The picture has too many pods to name each.`;
    return [...lines, ...(pods.length > named.length ? [`And ${pods.length - named.length} more.`] : [])].join("\n");
  },
  tray: "Pending pods",
  reason: (message: string) =>
    message === ""
      ? "waiting for the scheduler"
      : (REASONS.find(([pattern]) => pattern.test(message))?.[1] ?? "no node fits"),
  node: ({ name }: StoredNode) => `Node ${name}`,
  nodeState: ({ ready, cordoned, systemPods }: StoredNode, isWide: boolean) => {
    if (!ready) return isWide ? "node NotReady" : "NotReady";
    if (cordoned) return "cordoned";
    return systemPods === 0 ? "" : isWide ? plural(systemPods, "system pod") : `${systemPods} system`;
  },
  nodeHint: ({ name, ready, systemPods }: StoredNode) =>
    `Node ${name} is ${ready ? "Ready" : "NotReady"} in the API. The picture leaves out its ${plural(systemPods, "system pod")}.`,
  requested: (resource: "cpu" | "memory", percent: number, isWide: boolean) =>
    `${resource === "cpu" ? "CPU" : isWide ? "memory" : "mem"} ${percent}%`,
  requestsHint: "How much of the node its pods request, system pods included",
  stored: {
    title: "Stored in etcd",
    frozen: "no writes",
    staleTitle: "Last seen in etcd",
    stale: "etcd is down",
    partial: "Too many pods to count",
    empty: "No Deployment or pod yet, apart from the system's.",
    more: (count: number) => `and ${count} more`,
    counts: (actual: number, desired: number) => `${actual} of ${desired}`,
    workloadHint: ({ kind, namespace, name, desired, actual }: StoredWorkload) =>
      `${kind} ${namespace}/${name}: ${desired} desired, ${actual} ${kind === "Job" ? "succeeded" : "ready"}`,
    pods: (count: number) => (count === 1 ? "Pod" : `${count} pods`),
    podState: (pods: readonly Pod[]) => {
      const { state, stored } = pods[0]!;
      if (state === "unstored") return "not stored";
      if (state === "failed" && stored?.reason) return stored.reason.replace(/^CreateContainer/, "").slice(0, 17);
      if (state === "missing") return "“Running”, but gone";
      if (stored === undefined || stored.terminating === true) return stored === undefined ? "" : "Terminating";
      return pods.length === 1 && stored.node !== "" ? `${stored.phase}, ${stored.node.slice(0, 8)}` : stored.phase;
    },
  },
} as const;
