/** The control-plane components other than etcd: their service names on a host, and their display names. */

export const COMPONENT_LABELS = {
  "kube-apiserver": "API server",
  "kube-controller-manager": "controller manager",
  "kube-scheduler": "scheduler",
  kubelet: "kubelet",
  haproxy: "load balancer",
  keepalived: "keepalived daemon",
} as const;

export type ComponentName = keyof typeof COMPONENT_LABELS;
export const COMPONENT_NAMES = Object.keys(COMPONENT_LABELS) as ComponentName[];

export const isComponentName = (name: string): name is ComponentName => Object.hasOwn(COMPONENT_LABELS, name);

/** `detail` of a scheduler or controller manager that holds its lease. */
export const LEADS = "leads";
