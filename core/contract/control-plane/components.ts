/** The control-plane components other than etcd: their service names on a host, and their display names. */
import type { ServiceView } from "../members/state.ts";

export const COMPONENT_LABELS = {
  "kube-apiserver": "API server",
  "kube-controller-manager": "controller manager",
  "kube-scheduler": "scheduler",
  kubelet: "kubelet",
  haproxy: "load balancer",
} as const;

export type ComponentName = keyof typeof COMPONENT_LABELS;
export const COMPONENT_NAMES = Object.keys(COMPONENT_LABELS) as ComponentName[];

export type ComponentView = ServiceView & { readonly name: ComponentName };
export const isComponentName = (name: string): name is ComponentName => Object.hasOwn(COMPONENT_LABELS, name);
export const isComponent = (service: ServiceView): service is ComponentView => isComponentName(service.name);

/** `detail` of a scheduler or controller manager that holds its lease. */
export const LEADS = "leads";
