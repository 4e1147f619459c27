/**
 * The private channel between the lab and a scheduler, controller manager or kubelet. The component may run in the lab
 * process, or be embedded in an API server, which relays its messages. Facts name objects, but hold no object's data.
 */
import type { SchedulingFact } from "./scheduling-fact.ts";

export const REPORTING_COMPONENTS = ["kube-controller-manager", "kube-scheduler", "kubelet"] as const;
export type ReportingComponent = (typeof REPORTING_COMPONENTS)[number];

/** From a component to the lab. It must survive JSON. */
export type ComponentFact = SchedulingFact | IdentityFact;

/** The holderIdentity that the component writes in its Lease. Reported when it starts. */
export interface IdentityFact {
  readonly kind: "identity";
  readonly identity: string;
}

export class ComponentChannel {
  constructor(readonly report: (fact: ComponentFact) => void) {}
}

export type ComponentChannels = Readonly<Record<ReportingComponent, ComponentChannel>>;

/** The channels of one host, or of one API server. */
export function componentChannels(
  report: (component: ReportingComponent, fact: ComponentFact) => void,
): ComponentChannels {
  const of = (component: ReportingComponent): ComponentChannel =>
    new ComponentChannel((fact) => report(component, fact));
  return {
    "kube-controller-manager": of("kube-controller-manager"),
    "kube-scheduler": of("kube-scheduler"),
    kubelet: of("kubelet"),
  };
}
