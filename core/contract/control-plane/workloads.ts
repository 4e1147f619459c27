/** What the picture of the control plane draws of the cluster's work: what etcd stores, what runs, and who did what. */
import type { Stage } from "../../base/probe/request-stages.ts";
import type { Endpoint } from "./state.ts";

export const WORKLOAD_KINDS = ["Deployment", "ReplicaSet", "StatefulSet", "DaemonSet", "Job"] as const;
export const POD_PHASES = ["Pending", "Running", "Succeeded", "Failed", "Unknown"] as const;
/** Further objects of a resource are left out. */
export const STORED_MAX = 400;

export interface StoredObject {
  readonly uid: string;
  readonly namespace: string;
  readonly name: string;
  /** the UID of its controller; "" if it has none */
  readonly owner: string;
  /** the revision that created it */
  readonly created: number;
}

export interface StoredWorkload extends StoredObject {
  readonly kind: (typeof WORKLOAD_KINDS)[number];
  /** from its spec; for a Job, its completions */
  readonly desired: number;
  /** from its status: the ready pods; for a Job, those that have succeeded */
  readonly actual: number;
}

export interface StoredPod extends StoredObject {
  /** "" until it is bound */
  readonly node: string;
  readonly phase: (typeof POD_PHASES)[number];
  /** Its status has a running container. */
  readonly runs: boolean;
  /** Why it has no node, in the scheduler's words, or why a container waits, such as CrashLoopBackOff; otherwise "". */
  readonly reason: string;
  readonly terminating?: true;
}

/** Whether a container of a bound pod waits for more than its start. */
export const isFailing = ({ node, reason }: StoredPod): boolean =>
  node !== "" && !["", "ContainerCreating", "PodInitializing"].includes(reason);

export interface StoredNode {
  readonly name: string;
  /** "" if no kubelet of the lab has registered it */
  readonly host: string;
  readonly ready: boolean;
  readonly cordoned: boolean;
  /** the percentages of its allocatable resources that all of its pods request */
  readonly cpu: number;
  readonly memory: number;
  /** They are folded away, and are not among `pods`. */
  readonly systemPods: number;
}

/** As the lab last read it from an etcd member. System namespaces and mirror pods are left out. */
export interface StoredView {
  readonly workloads: readonly StoredWorkload[];
  readonly pods: readonly StoredPod[];
  readonly nodes: readonly StoredNode[];
  /** There are more than `STORED_MAX` pods. */
  readonly isPartial?: true;
}

/** A pod that runs on a host, whatever etcd says of it. */
export interface RunningPod {
  readonly host: string;
  readonly uid: string;
  readonly name: string;
}

/** A kubelet has restarted a static pod's container. */
export interface Restart {
  readonly program: Endpoint;
  /** wall ms */
  readonly at: number;
}

export const STORY_ACTIONS = [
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
export const STORY_OUTCOMES = ["done", "waiting", "refused", "timed-out", "failed"] as const;
export const STEPS_MAX = 40;
/** Of one step. */
export const NAMES_MAX = 50;

/** One request, or several that did the same to several objects. */
export interface StoryStep {
  /** from the actor to the last program that the request reached */
  readonly path: readonly Endpoint[];
  /** such as replicaset-controller; "" unless the actor is a controller manager that names its controller */
  readonly controller: string;
  /** leave: a pod stays without a node. remove: a kubelet deletes a pod that it has stopped. lose: a node becomes NotReady. */
  readonly action: (typeof STORY_ACTIONS)[number];
  /** such as Deployment; the plural of the resource if its kind is not known */
  readonly kind: string;
  readonly names: readonly string[];
  /** of the objects; it can exceed the number of names */
  readonly count: number;
  /** for "bind" */
  readonly nodes?: readonly string[];
  /** for "fail": why a container waits, such as ErrImagePull */
  readonly reason?: string;
  /** for "scale" */
  readonly replicas?: readonly [from: number, to: number];
  /** failed: the last program of `path` did not answer */
  readonly outcome: (typeof STORY_OUTCOMES)[number];
  /** for a refusal */
  readonly code?: number;
  readonly stage?: Stage;
  /** for a write: etcd's leader, and the members that were seen to have the write soon afterward */
  readonly replication?: { readonly leader: string; readonly copies: readonly string[] };
}

/** What the last command did and caused, without bookkeeping. */
export interface Story {
  /** ascending while the lab is open */
  readonly id: number;
  /** such as "kubectl apply"; "" if the components acted on their own, or the client is not kubectl */
  readonly command: string;
  readonly steps: readonly StoryStep[];
}
