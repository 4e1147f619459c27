/** The status bar of a lab with Kubernetes. Each problem has a title, and may say what follows from it. */
import { plural } from "../../core/base/text/numbers.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../core/contract/control-plane/components.ts";
import { count } from "../derive/format.ts";
import { capitalized, list } from "./wording.ts";

export type ProblemText = readonly [title: string, effect?: string | undefined];
type Hosts = readonly string[];

const are = (hosts: Hosts): string => `${list(hosts)} ${hosts.length === 1 ? "is" : "are"}`;
const servers = (hosts: Hosts): string => `The API server${hosts.length === 1 ? "" : "s"} on ${list(hosts)}`;

export const headlineText = {
  etcd: (serving: string) => `etcd: ${serving}`,
  quorumLost: (running: number, voters: number, hasLearners: boolean) =>
    `Quorum lost: ${running} of ${plural(voters, hasLearners ? "voting etcd member" : "etcd member")} running.`,
  noLeader: "etcd has no leader.",
  kubectlWorks: (host: string) => `kubectl works on ${host}.`,
  kubectlFails: (host: string) => `kubectl fails on ${host}.`,
  /** During a rollout or after a restore, more pods can run than are wanted. */
  podsRunning: (running: number, wanted: number | null) =>
    wanted === null || running > wanted
      ? `${plural(running, "pod")} running.`
      : `${count(running)} of ${plural(wanted, "pod")} running.`,
  podsGone: (gone: number, nodes: Hosts) =>
    `${plural(gone, "pod")}${nodes.length === 0 ? "" : ` on ${list(nodes)}`} ${gone === 1 ? "is" : "are"} gone.`,
  /** What stops when no instance of the component works. Whether kubectl works is observed instead. */
  without: {
    "kube-controller-manager": "Deployments do not scale, and node failures go undetected.",
    "kube-scheduler": "New pods stay Pending.",
  } as Partial<Record<ComponentName, string>>,
  noneRuns: (part: ComponentName) => `No ${COMPONENT_LABELS[part]} is running.`,
  down: (part: ComponentName, hosts: Hosts) => `The ${COMPONENT_LABELS[part]} is down on ${list(hosts)}.`,
  noVirtualIp: "No host has the virtual IP.",
  contested: (address: string, owners: Hosts) =>
    `${list(owners)} ${owners.length === 2 ? "both" : "all"} have the virtual IP ${address}.`,
  ownerLacksBalancer: (host: string) => `${host} has the virtual IP, but its load balancer is down.`,
  fault: (text: string) => `${capitalized(text)}.`,
  partition: (hosts: Hosts): ProblemText => [`Network partition: ${are(hosts)} cut off from etcd's leader.`],
  poweredOff: (hosts: Hosts): ProblemText => [`${hosts.length === 1 ? "Host" : "Hosts"} ${are(hosts)} down.`],
  lacksEtcd: (hosts: Hosts) => `${servers(hosts)} cannot use etcd.`,
  leaseExpired: (nodes: Hosts): ProblemText => [
    nodes.length === 1
      ? `The Lease of node ${list(nodes)} has expired.`
      : `The Leases of nodes ${list(nodes)} have expired.`,
    "A silent node becomes NotReady, and gets no new pods.",
  ],
  leaderless: (parts: readonly ComponentName[]): ProblemText => [
    `No ${parts.map((part) => COMPONENT_LABELS[part]).join(" or ")} is active.`,
    "None has acquired its Lease.",
  ],
  stepMode: ["Step mode: watch events wait until you deliver them."],
  staleCaches: (hosts: Hosts): ProblemText => [
    `API server caches on ${list(hosts)} may be stale.`,
    "etcd's revision went backward.",
  ],
} as const;
