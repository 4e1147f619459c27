/** What the picture of the control plane draws of the cluster's work: what etcd stores, what runs, and who did what. */
import * as v from "valibot";
import { STAGES } from "../../base/probe/request-stages.ts";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { absentOrTrue, FEW, keyedList } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { endpoint } from "./endpoint.ts";

export const WORKLOAD_KINDS = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"] as const;
export const POD_PHASES = ["Pending", "Running", "Succeeded", "Failed", "Unknown"] as const;
/** Further objects of a resource are not listed. */
export const STORED_MAX = 400;
/** Further pods are not even counted. */
export const COUNTED_MAX = 5000;

const storedObject = v.object({
  uid: v.string(),
  namespace: v.string(),
  name: v.string(),
  /** the UID of its controller; "" if it has none */
  owner: v.string(),
  /** the revision that created it */
  created: finite,
});
export type StoredObject = Infer<typeof storedObject>;

const storedWorkload = v.object({
  ...storedObject.entries,
  kind: v.picklist(WORKLOAD_KINDS),
  /** from its spec; for a Job, its completions */
  desired: finite,
  /** from its status: the ready pods; for a Job, those that have succeeded */
  actual: finite,
});
export type StoredWorkload = Infer<typeof storedWorkload>;

const storedPod = v.object({
  ...storedObject.entries,
  /** "" until it is bound */
  node: v.string(),
  phase: v.picklist(POD_PHASES),
  /** Its status has a running container. */
  runs: v.boolean(),
  /** Why it has no node, in the scheduler's words, or why a container waits, such as CrashLoopBackOff; otherwise "". */
  reason: v.string(),
  terminating: absentOrTrue,
});
export type StoredPod = Infer<typeof storedPod>;

/** Whether a container of a bound pod waits for more than its start. */
export const isFailing = ({ node, reason }: StoredPod): boolean =>
  node !== "" && !["", "ContainerCreating", "PodInitializing"].includes(reason);

const storedNode = v.object({
  name: v.string(),
  /** "" if no kubelet of the lab has registered it */
  host: v.string(),
  ready: v.boolean(),
  cordoned: v.boolean(),
  /** the percentages of its allocatable resources that all of its pods request */
  cpu: finite,
  memory: finite,
  /** They are folded away, and are not among `pods`. */
  systemPods: finite,
});
export type StoredNode = Infer<typeof storedNode>;

/** Pods for which the list has no room, and which differ only in their names. */
const unlistedPods = v.object({
  /** the newest of them */
  pod: storedPod,
  count: finite,
  /** the host on which they run; "" if they do not run */
  host: v.string(),
});
export type UnlistedPods = Infer<typeof unlistedPods>;

/** As the lab last read it from an etcd member. System namespaces and mirror pods are left out. */
export const storedView = v.object({
  workloads: keyedList(storedWorkload, STORED_MAX * WORKLOAD_KINDS.length, ({ uid }) => uid),
  pods: keyedList(storedPod, STORED_MAX, ({ uid }) => uid),
  nodes: listUpTo(storedNode, STORED_MAX),
  /** There are more than `STORED_MAX` pods. */
  isPartial: absentOrTrue,
  /** The pods that `pods` lacks. Recordings of release 0.6.0 do not have it. */
  unlisted: v.exactOptional(listUpTo(unlistedPods, COUNTED_MAX)),
  /** There are more than `COUNTED_MAX` pods. */
  hasUncounted: absentOrTrue,
});
export type StoredView = Infer<typeof storedView>;

/** A pod that runs on a host, whatever etcd says of it. A pod that `unlisted` counts has no such entry. */
export const runningPod = v.object({
  host: v.string(),
  uid: v.string(),
  name: v.string(),
});
export type RunningPod = Infer<typeof runningPod>;

/** A kubelet has restarted a static pod's container. */
export const restart = v.object({
  program: endpoint,
  /** wall ms */
  at: finite,
});
export type Restart = Infer<typeof restart>;

const STORY_ACTIONS = [
  "create",
  "update",
  "delete",
  "read",
  "scale",
  "bind",
  "leave",
  "start",
  "fail",
  "remove",
  "evict",
  "lose",
] as const;
const STORY_OUTCOMES = ["done", "waiting", "refused", "timed-out", "failed"] as const;
export const STEPS_MAX = 40;
/** Of one step. */
export const NAMES_MAX = 50;

/** One request, or several that did the same to several objects. */
const storyStep = v.object({
  /** from the actor to the last program that the request reached */
  path: v.pipe(listUpTo(endpoint, FEW), v.minLength(1, "a list of at least 1")),
  /** such as replicaset-controller; "" unless the actor is a controller manager that names its controller */
  controller: v.string(),
  /** leave: a pod stays without a node. remove: a kubelet deletes a pod that it has stopped. lose: a node becomes NotReady. */
  action: v.picklist(STORY_ACTIONS),
  /** such as Deployment; the plural of the resource if its kind is not known; "" if kubectl could not even discover it */
  kind: v.string(),
  /** Recordings of release 0.6.0 have none of these four. */
  namespace: v.exactOptional(v.string()),
  /** of its first write; 0 if it wrote nothing */
  revision: v.exactOptional(finite),
  /** for a client's request: like the story's `command` */
  command: v.exactOptional(v.string()),
  /** No earlier step has caused it. The steps up to the next such step are its effects. */
  beginsChain: absentOrTrue,
  names: listUpTo(v.string(), NAMES_MAX),
  /** of the objects; it can exceed the number of names */
  count: finite,
  /** for "bind" */
  nodes: v.exactOptional(listUpTo(v.string(), STORED_MAX)),
  /** for "fail": why a container waits, such as ErrImagePull */
  reason: v.exactOptional(v.string()),
  /** for "scale": the numbers before and after */
  replicas: v.exactOptional(v.strictTuple([finite, finite])),
  /** failed: the last program of `path` did not answer */
  outcome: v.picklist(STORY_OUTCOMES),
  /** for a refusal */
  code: v.exactOptional(finite),
  stage: v.exactOptional(v.picklist(STAGES)),
  /** for a write: etcd's leader, and the members that were seen to have the write soon afterward */
  replication: v.exactOptional(v.object({ leader: v.string(), copies: listUpTo(v.string(), FEW) })),
});
export type StoryStep = Infer<typeof storyStep>;

/** What the last command did and caused, and what else has happened since, without bookkeeping. */
export const story = v.object({
  /** ascending while the lab is open */
  id: finite,
  /** such as "kubectl apply"; "" if the components acted on their own, or the client is not kubectl */
  command: v.string(),
  steps: v.pipe(listUpTo(storyStep, STEPS_MAX), v.minLength(1, "a list of at least 1")),
});
export type Story = Infer<typeof story>;
