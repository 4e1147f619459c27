/**
 * What the picture of the control plane draws: connections, traffic, Leases, and step mode for controllers. All of it
 * was observed. It names objects, but holds no object's data and no credential, because recordings store it.
 */
import type { ObjectLabel, Reconciliation } from "../../base/probe/step-facts.ts";
import type { ComponentName } from "./components.ts";
import type { ActiveFault } from "../state.ts";
import type { Restart, RunningPod, StoredView, Story } from "./workloads.ts";

export type { ObjectLabel, Reconciliation };

/** A program on a host. "client" is any other client of the API, such as kubectl; its host is "" outside the lab. */
export interface Endpoint {
  readonly host: string;
  readonly name: ComponentName | "etcd" | "client";
}

/** A connection that is open, or that recently carried a request. One through a load balancer is two connections. */
export interface Connection {
  readonly from: Endpoint;
  readonly to: Endpoint;
  /** number of open watches on it */
  readonly watches: number;
  /** `from` has no connection that works, and this was its last */
  readonly lost?: true;
}

/** A request or a watch event, for the animation. Sampled when there are too many. */
export interface TrafficMark {
  readonly id: number;
  readonly at: number;
  readonly kind: "request" | "event";
  /** the programs that it passed, in order: kubectl, haproxy, kube-apiserver, etcd for a write; an event starts at etcd */
  readonly path: readonly Endpoint[];
  /** a request's verb, or an event's type such as ADDED */
  readonly verb: string;
  /** plural, with any subresource: pods/binding */
  readonly resource: string;
  readonly name: string;
  /** "refused": the API server answered with an error. "failed": the last program of `path` did not answer */
  readonly outcome: "done" | "refused" | "failed";
  /** the revision that a request wrote, or that of an event; otherwise 0 */
  readonly revision: number;
  /** periodic work, such as renewing a Lease or reporting a node's status, or an event that it caused */
  readonly heartbeat: boolean;
  /** number of similar marks that were merged into this mark; absent means one */
  readonly like?: number;
}

/** A Lease as it was last written: of a leader election, or of a node. */
export interface LeaseView {
  readonly namespace: string;
  readonly name: string;
  /** spec.holderIdentity; "" if it was released */
  readonly holder: string;
  /** the program with that identity; null if it is not known */
  readonly holderAt: Endpoint | null;
  /** wall ms */
  readonly renewedAt: number;
  readonly durationMs: number;
  readonly transitions: number;
}

/** A watch event that step mode holds before it reaches a component's cache. */
export interface HeldWatchEvent {
  /** unique in the lab */
  readonly id: string;
  readonly at: number;
  readonly to: Endpoint;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: ObjectLabel;
  readonly revision: number;
}

export interface DeliveredEvent {
  readonly event: HeldWatchEvent;
  /** empty if no controller had anything to do with it */
  readonly reconciliations: readonly Reconciliation[];
  /** false while the component is still reacting */
  readonly done: boolean;
}

/** Step mode for controllers. Leases are never held, so leaders and nodes stay alive. */
export interface ControllerStepView {
  readonly stepping: boolean;
  /** by revision, so a cause precedes its effects */
  readonly held: readonly HeldWatchEvent[];
  /** the latest deliveries since step mode was turned on, newest last */
  readonly delivered: readonly DeliveredEvent[];
}

export interface ControlPlaneView {
  readonly connections: readonly Connection[];
  readonly leases: readonly LeaseView[];
  /** components that run inside their host's API server process, and so are no service and have no connection */
  readonly embedded: readonly Endpoint[];
  readonly step: ControllerStepView;
  /** These four are absent in recordings of release 0.5.0. `stored` is null in a rehearsal's lab, and while no window is open. */
  readonly stored?: StoredView | null;
  readonly running?: readonly RunningPod[];
  readonly restarts?: readonly Restart[];
  readonly story?: Story | null;
}

export const NO_CONTROL_PLANE: ControlPlaneView = {
  connections: [],
  leases: [],
  embedded: [],
  step: { stepping: false, held: [], delivered: [] },
};

/** A paused component does nothing. An isolated component runs, but none of its connections carries anything. */
export type ComponentFaultKind = "component-paused" | "component-isolated";

export interface ControlPlaneCommands {
  /** `fault.undo` and `fault.heal` end the fault. */
  "fault.component": { args: { host: string; part: ComponentName; kind: ComponentFaultKind }; reply: ActiveFault };
  /** Turning step mode off delivers all held events. */
  "controllers.step": { args: { on: boolean }; reply: null };
  /** Delivers a held event, after the earlier events of the same watch. An event that is no longer held is skipped. */
  "controllers.deliver": { args: { event: string }; reply: null };
  /** Delivers the oldest events, until an event causes a change (see `isChange`) or no event is left. */
  "controllers.nextChange": { args: Record<string, never>; reply: null };
}
