/** Where a lab deliberately differs from the stored observation of an incident. */
import type { State } from "./state.ts";

export interface Difference {
  /** `line`: both sides have the clue's text in the same place, but the rest of the line differs. */
  readonly parts: readonly ("line" | "nodes" | "units" | "containers")[];
  readonly reason: string;
}

/** By incident. */
export const DIFFERENCES: Readonly<Record<string, Difference>> = {
  "apiserver-image-name": {
    parts: ["line"],
    reason: "The real hosts reach no registry. A lab answers as registry.k8s.io does: the image is not found.",
  },
  "containerd-config-invalid": {
    parts: ["line"],
    reason: "The real hosts' containerd 1.6 has another TOML parser than containerd 2, whose words a lab uses.",
  },
  "etcd-data-directory-lost": {
    parts: ["line"],
    reason: "The line lists the members in the order of their IDs, which differ between clusters.",
  },
  "etcd-peer-certificate-expired": {
    parts: ["line"],
    reason: "A lab's members connect from 127.0.0.1, and a lab also logs the names in the rejected certificate.",
  },
  "haproxy-wrong-check-path": {
    parts: ["nodes"],
    reason: "The real workers kept their heartbeats, while every new connection failed. A lab's workers lose theirs.",
  },
  "hosts-entry-lost": {
    parts: ["line"],
    reason: "The real hosts have no DNS server. A lab answers as a DNS server does: no such host.",
  },
};

/**
 * The part of a state that does not depend on chance.
 * - A worker keeps its connection to one API server. If only some API servers work, its heartbeat depends on which of
 *   them HAProxy once gave it.
 * - A scheduler or controller manager exits without its API server only if it happens to be the leader.
 */
export function withoutChance(state: State, real: State): State {
  const isServing = (host: string): boolean => real.containers[host]!.includes("kube-apiserver running");
  const isPartial = real.kubectl === "sometimes fails" || new Set(Object.keys(real.containers).map(isServing)).size > 1;
  const nodes = Object.entries(state.nodes).filter(([host]) => !isPartial || host in real.containers);
  const containers = Object.entries(state.containers).map(([host, text]): [string, string] => [
    host,
    isServing(host) ? text : text.replace(/(manager|scheduler) (running|failing)/g, "$1 present"),
  ]);
  return { ...state, nodes: Object.fromEntries(nodes), containers: Object.fromEntries(containers) };
}
