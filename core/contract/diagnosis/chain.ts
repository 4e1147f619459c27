/** The chain of a control plane, and what `diagnose` saw of it on a host. */

/** Each link needs the links before it. */
export const CHAIN = [
  "host",
  "runtime",
  "kubelet",
  "manifests",
  "certificates",
  "etcd",
  "api-server",
  "controllers",
  "endpoint",
] as const;

export type ChainLink = (typeof CHAIN)[number];

export const LINK_TITLES: Readonly<Record<ChainLink, string>> = {
  host: "Host",
  runtime: "Container runtime",
  kubelet: "Kubelet",
  manifests: "Static pod manifests",
  certificates: "Certificates and kubeconfigs",
  etcd: "etcd",
  "api-server": "API server",
  controllers: "Scheduler and controller manager",
  endpoint: "Load balancer and virtual IP",
};

/** "waiting": it does not work, and an earlier link explains that. */
export type LinkState = "working" | "broken" | "waiting" | "not-checked";

export const LINK_STATES: Readonly<Record<LinkState, string>> = {
  working: "working",
  broken: "broken",
  waiting: "waiting",
  "not-checked": "not checked",
};

export interface LinkReport {
  readonly link: ChainLink;
  readonly state: LinkState;
  /** a few words, such as "for etcd" after "waiting", or what was seen to work; it can be "" */
  readonly detail: string;
}

export interface ChainReport {
  /** the host's name */
  readonly host: string;
  /** milliseconds since the epoch, by the host's clock */
  readonly observedAt: number;
  /** those that this host has, in the order of CHAIN */
  readonly links: readonly LinkReport[];
  /** what breaks no link now, but needs attention, a sentence each */
  readonly warnings: readonly string[];
}
