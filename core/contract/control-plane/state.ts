/**
 * What the picture of the control plane draws: connections, traffic, Leases, and step mode for controllers. All of it
 * was observed. It names objects, but holds no object's data and no credential, because recordings store it.
 */
import * as v from "valibot";
import { objectLabel, type ObjectLabel, reconciliation, type Reconciliation } from "../../base/probe/step-facts.ts";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { absentOrTrue, FEW, keyedList, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { endpoint, type Endpoint } from "./endpoint.ts";
import { restart, runningPod, storedView, story } from "./workloads.ts";

export type { ObjectLabel, Reconciliation };

/** A connection that is open, or that recently carried a request. One through a load balancer is two connections. */
const connection = v.object({
  from: endpoint,
  to: endpoint,
  /** number of open watches on it */
  watches: finite,
  /** `from` has no connection that works, and this was its last */
  lost: absentOrTrue,
});
export type Connection = Infer<typeof connection>;

/** A request or a watch event, for the animation. Sampled when there are too many. */
export const trafficMark = v.object({
  id: finite,
  at: finite,
  kind: v.picklist(["request", "event"]),
  /** the programs that it passed, in order: kubectl, haproxy, kube-apiserver, etcd for a write; an event starts at etcd */
  path: v.pipe(listUpTo(endpoint, FEW), v.minLength(2, "a list of at least 2")),
  /** a request's verb, or an event's type such as ADDED */
  verb: v.string(),
  /** plural, with any subresource: pods/binding */
  resource: v.string(),
  name: v.string(),
  /** "refused": the API server answered with an error. "failed": the last program of `path` did not answer */
  outcome: v.picklist(["done", "refused", "failed"]),
  /** the revision that a request wrote, or that of an event; otherwise 0 */
  revision: finite,
  /** periodic work, such as renewing a Lease or reporting a node's status, or an event that it caused */
  heartbeat: v.boolean(),
  /** number of similar marks that were merged into this mark; absent means one */
  like: v.exactOptional(finite),
});
export type TrafficMark = Infer<typeof trafficMark>;

/** A Lease as it was last written: of a leader election, or of a node. */
const leaseView = v.object({
  namespace: v.string(),
  name: v.string(),
  /** spec.holderIdentity; "" if it was released */
  holder: v.string(),
  /** the program with that identity; null if it is not known */
  holderAt: v.nullable(endpoint),
  /** wall ms */
  renewedAt: finite,
  durationMs: finite,
  transitions: finite,
});
export type LeaseView = Infer<typeof leaseView>;

/** A watch event that step mode holds before it reaches a component's cache. */
const heldWatchEvent = v.object({
  /** unique in the lab */
  id: v.string(),
  at: finite,
  to: endpoint,
  type: v.picklist(["ADDED", "MODIFIED", "DELETED"]),
  object: objectLabel,
  revision: finite,
});
export type HeldWatchEvent = Infer<typeof heldWatchEvent>;

const deliveredEvent = v.object({
  event: heldWatchEvent,
  /** empty if no controller had anything to do with it */
  reconciliations: listUpTo(reconciliation, FEW),
  /** false while the component is still reacting */
  done: v.boolean(),
});
export type DeliveredEvent = Infer<typeof deliveredEvent>;

/** Step mode for controllers. Leases are never held, so leaders and nodes stay alive. */
const controllerStepView = v.object({
  stepping: v.boolean(),
  /** by revision, so a cause precedes its effects */
  held: keyedList(heldWatchEvent, MANY, ({ id }) => id),
  /** the latest deliveries since step mode was turned on, newest last */
  delivered: keyedList(deliveredEvent, FEW, ({ event }) => event.id),
});
export type ControllerStepView = Infer<typeof controllerStepView>;

/** Whether a read with root's kubeconfig succeeds on the first host that is on and has that file. */
const kubectlView = v.object({ host: v.string(), works: v.boolean() });
export type KubectlView = Infer<typeof kubectlView>;

const keyOf = ({ host, name }: Endpoint): string => `${host} ${name}`;

export const controlPlaneView = v.object({
  connections: keyedList(connection, MANY, ({ from, to }) => `${keyOf(from)} ${keyOf(to)}`),
  leases: keyedList(leaseView, FEW, ({ namespace, name }) => `${namespace}/${name}`),
  /** components that run inside their host's API server process, and so are no service and have no connection */
  embedded: keyedList(endpoint, MANY, keyOf),
  step: controllerStepView,
  /** null or absent while it is not known */
  kubectl: v.exactOptional(v.nullable(kubectlView)),
  /** These four are absent in recordings of release 0.5.0. `stored` is null in a rehearsal's lab, and while no window is open. */
  stored: v.exactOptional(v.nullable(storedView)),
  running: v.exactOptional(listUpTo(runningPod, MANY)),
  restarts: v.exactOptional(listUpTo(restart, MANY)),
  story: v.exactOptional(v.nullable(story)),
});
export type ControlPlaneView = Infer<typeof controlPlaneView>;

export const NO_CONTROL_PLANE: ControlPlaneView = {
  connections: [],
  leases: [],
  embedded: [],
  step: { stepping: false, held: [], delivered: [] },
};

/** A paused component does nothing. An isolated component runs, but none of its connections carries anything. */
export const COMPONENT_FAULT_KINDS = ["component-paused", "component-isolated"] as const;
export type ComponentFaultKind = (typeof COMPONENT_FAULT_KINDS)[number];
