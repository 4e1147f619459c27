/** The control-plane components other than etcd: their service names on a host, and their display names. */
import type { ServiceView } from "./state.ts";

export const PART_WORDS = {
  "kube-apiserver": "API server",
  "kube-controller-manager": "controller manager",
  "kube-scheduler": "scheduler",
  kubelet: "kubelet",
  haproxy: "load balancer",
} as const;

export type PartName = keyof typeof PART_WORDS;
export const PART_NAMES = Object.keys(PART_WORDS) as PartName[];

export type PartView = ServiceView & { readonly name: PartName };
export const isPart = (service: ServiceView): service is PartView => Object.hasOwn(PART_WORDS, service.name);

/** `detail` of a scheduler or controller manager that holds its lease. */
export const LEADS = "leads";
