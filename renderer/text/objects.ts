/** Strings for an object's owners, its deletion, its scheduling and its definition. They load with the Kubernetes view. */
import { plural } from "../../core/base/text/numbers.ts";
import type { NodeScore, PodPlacement, SchedulingDecision } from "../../core/contract/kubernetes/state.ts";
import type { Coverage, DefinitionSummary, TracedStep } from "../../core/contract/kubernetes/object-relations.ts";
import { count } from "../derive/format.ts";

/** Who removes each built-in finalizer, and when. */
const FINALIZERS = new Map([
  ["foregroundDeletion", "The garbage collector removes it when the dependents with blockOwnerDeletion are gone."],
  ["orphan", "The garbage collector removes it when it has removed the owner reference from every dependent."],
  ["kubernetes", "The namespace controller removes it when it has confirmed that the namespace is empty."],
  ["customresourcecleanup.apiextensions.k8s.io", "The API server removes it when all objects of this kind are gone."],
  ["kubernetes.io/pvc-protection", "The controller manager removes it when no pod uses this claim."],
  ["kubernetes.io/pv-protection", "The controller manager removes it when this volume is no longer bound to a claim."],
  ["batch.kubernetes.io/job-tracking", "The Job controller removes it when it has counted this pod."],
  [
    "service.kubernetes.io/load-balancer-cleanup",
    "The cloud controller manager removes it when it has deleted the load balancer.",
  ],
]);

function stepAction({ began, state, released, disowned, graceSeconds }: TracedStep): string {
  if (began && state === "removed") return "deleted it";
  if (began) return `marked it for deletion${graceSeconds > 0 ? ` (${graceSeconds} s grace)` : ""}`;
  if (released.length > 0) return `removed ${released.map((one) => `finalizer ${one}`).join(", ")}`;
  if (state === "removed") return "removed it";
  if (disowned.length > 0) return "removed its owner reference";
  return graceSeconds === 0 ? "ended its grace period" : `cut its grace period to ${graceSeconds} s`;
}

const CRITERIA: Readonly<Record<keyof NodeScore | "order", string>> = {
  preference: "it matches the pod's preferences best",
  alike: "it has fewer similar pods than the next best node",
  free: "on average, it keeps more CPU and memory unrequested than the next best node",
  pods: "it has fewer pods than the next best node",
  order: "it is the first of the nodes that tie",
};

export const objectsText = {
  tabs: { owners: "Owners", scheduling: "Scheduling", definition: "Definition" },
  loading: "Loading...",
  failed: "Could not read this from the lab.",

  tree: "Owners and dependents",
  self: "this object",
  alone: "This object has no owner, and no dependent was found.",
  ownerState: {
    terminating: "terminating",
    missing: "owner no longer exists",
    replaced: "owner no longer exists; another object has its name",
    unchecked: "owner not checked",
  },
  finalizer: (name: string) => `finalizer ${name}`,
  blocksOwner: "blocks owner",
  blocksOwnerTitle: "Its owner reference has blockOwnerDeletion, so a foreground deletion of the owner waits for it.",
  repeated: "shown above",
  more: "More objects are not shown.",
  coverage: ({ partial, unreadable }: Coverage) =>
    [
      partial ? "The cluster has too many objects to check them all, so some may be missing here." : "",
      unreadable > 0 ? `Not checked: ${plural(unreadable, "encrypted or undecodable object")}.` : "",
    ]
      .join(" ")
      .trim(),
  unreadable: "The owners and finalizers of this object cannot be read from etcd.",

  waiting: "Waiting for",
  waits: {
    finalizer: "the finalizer",
    remover: (finalizer: string) =>
      FINALIZERS.get(finalizer) ??
      "Who removes it is unknown. The object stays until a controller or a user removes it.",
    blockers: (n: number) => `Still there (${count(n)}):`,
    moreBlockers: (n: number) => `and ${count(n)} more`,
    kubelet: (node: string) => `the kubelet on ${node}`,
    grace: (seconds: number) =>
      `It removes the pod when the containers have stopped. ${seconds > 0 ? `The grace period ends in ${seconds} s.` : "The grace period is over."}`,
    node: { ready: "", unchecked: "", "not-ready": "The node is not ready.", missing: "The node no longer exists." },
    apiService: "an unavailable API:",
    apiServiceWhy: "The namespace controller cannot list the objects of this API.",
    garbageCollector: "the garbage collector",
    garbageCollectorWhy: "It deletes an object whose owners are all gone.",
    nothing: "No finalizer or grace period holds this object.",
    rehearsal: "No controller runs in a rehearsal lab.",
  },

  deletion: "What followed the delete",
  deletionState: { live: "still exists", terminating: "terminating", removed: "gone" },
  kept: "kept",
  /** The garbage collector's name depends on whether it has its own service account. */
  actor: (name: string) => name.replace(/^(generic-)?garbage-collector.*/, "garbage collector"),
  step: stepAction,
  stepTitle: (order: number, revision: number) => `Write ${order} of this deletion, at revision ${revision}`,
  waitsFor: (causes: readonly string[]) => `waiting for ${causes.join(" and ")}`,
  onlyTraced: "etcd cannot be read, so the remaining objects were not checked.",

  scheduling: {
    links: "Scheduling decision:",
    morePods: (n: number) => `and ${plural(n, "more pod")}`,
    table: "The verdict for each node",
    outcome: ({ outcome, node, nodes, decidedBy }: SchedulingDecision): readonly [string, string] => {
      if (outcome === "bound")
        return [
          `Bound to ${node}:`,
          `${decidedBy === null ? "it is the only node that passed the filters" : CRITERIA[decidedBy]}.`,
        ];
      if (outcome === "preempting")
        return [`Preempting on ${node}:`, "the pod fits when pods of lower priority are gone."];
      return ["Unschedulable:", nodes.length === 0 ? "no node was checked." : "no node passed the filters."];
    },
    by: (host: string, time: string) => `scheduler on ${host}, ${time}`,
    columns: { node: "node", verdict: "verdict", reason: "filter plugin and reason" },
    criteria: [
      [
        "preference",
        "preferences",
        "The weights of preferred affinities, less PreferNoSchedule taints. Higher is better.",
      ],
      ["alike", "similar pods", "Pods of the same owner or topology spread constraint. Lower is better."],
      ["cpu", "CPU left", "The share of the node's CPU that stays unrequested with this pod."],
      ["memory", "memory left", "The share of the node's memory that stays unrequested with this pod."],
      ["free", "average left", "The average of the CPU and the memory that are left. Higher is better."],
      ["pods", "pods", "The pods on the node. Lower is better."],
    ] as const,
    value: (name: string, value: number | undefined) =>
      value === undefined ? "none" : ["cpu", "memory", "free"].includes(name) ? `${value}%` : String(value),
    verdict: { chosen: "chosen", fits: "fits", rejected: "rejected" },
    moreNodes: (n: number) => `and ${plural(n, "more node")}`,
    victims: (priority: number) => `Preempted for this pod, whose priority is ${priority}:`,
    victim: (name: string, priority: number) => `${name} (priority ${priority})`,
    simpler:
      "The lab's scoring is simpler than kube-scheduler's: it compares preferences, similar pods, the average left and pods, in that order, while kube-scheduler adds up weighted scores and breaks ties at random. For scoring, a container without a request counts as 100m of CPU and 200Mi of memory.",
    none: "No scheduling decision",
    mirror: (node: string) =>
      `This is the mirror of a static pod. The kubelet on ${node} runs it from a file, without a scheduler.`,
    placed: ({ placedBy, node }: PodPlacement) =>
      `${placedBy} set spec.nodeName to ${node} in the pod itself, so no scheduler considered it.`,
    unseen: (node: string) =>
      `The pod is on ${node}, but no decision is kept. Either it was bound by hand, or it was scheduled before this lab was opened, or newer decisions have displaced it.`,
    gated: (gates: readonly string[]) =>
      `The scheduler ignores the pod until its scheduling gates are removed: ${gates.join(", ")}.`,
    otherScheduler: (name: string) => `The pod asks for the scheduler ${name}, so the default scheduler ignores it.`,
    rehearsal: "No scheduler runs in a rehearsal lab.",
    stopped: "No scheduler is running, so the pod has no node.",
    pending: "No scheduler has reported a decision for this pod yet.",
    boundByOther: (node: string) => `Since this decision, the pod was bound to ${node}.`,
  },

  definition: {
    summary: ({ kind, namespaced }: DefinitionSummary) =>
      `Defines the ${namespaced ? "namespaced" : "cluster-scoped"} kind ${kind}.`,
    established: "established",
    notEstablished: "not established",
    version: ({ name, served, storage }: DefinitionSummary["versions"][number]) =>
      `${name}: ${served ? "served" : "not served"}${storage ? ", stored" : ""}`,
    objects: (n: number) => `List ${plural(n, "object")}`,
    noObjects: "It has no objects.",
    table: "The schema of the stored version",
    columns: { field: "field", type: "type", rules: "defaults and validation" },
    required: "required",
    noFields: "The schema declares no fields.",
    moreFields: "More fields are not shown.",
    definedBy: "Its kind is defined by",
  },
};
