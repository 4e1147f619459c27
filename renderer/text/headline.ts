/** The status bar of a lab with Kubernetes. Each problem has a title, and may say what follows from it. */
import { plural } from "../../core/base/text/numbers.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../core/contract/control-plane/components.ts";
import { capitalized, list } from "./wording.ts";

export type ProblemText = readonly [title: string, effect?: string];
type Hosts = readonly string[];

const PODS_RUN = "Running pods keep running.";
const are = (hosts: Hosts): string => `${list(hosts)} ${hosts.length === 1 ? "is" : "are"}`;
const servers = (hosts: Hosts): string => `The API server${hosts.length === 1 ? "" : "s"} on ${list(hosts)}`;

export const headlineText = {
  etcd: (serving: string) => `etcd: ${serving}`,
  quorumLost: (running: number, voters: number, hasLearners: boolean) =>
    `Quorum lost: ${running} of ${plural(voters, hasLearners ? "voting etcd member" : "etcd member")} running.`,
  etcdPartitioned: "Quorum lost: a partition divides etcd.",
  noLeader: "etcd has no leader.",
  withoutEtcd: `kubectl fails, and no pod is created or scheduled. ${PODS_RUN}`,
  untilElection: `Nothing can change until a leader is elected. ${PODS_RUN}`,
  /** What stops when no instance of the component works. */
  without: {
    "kube-apiserver": `kubectl fails. ${PODS_RUN}`,
    haproxy: `kubectl cannot connect through the load balancer. ${PODS_RUN}`,
    "kube-controller-manager": "Deployments do not scale, and node failures go undetected.",
    "kube-scheduler": "New pods stay Pending.",
  },
  noneRuns: (part: ComponentName) => `No ${COMPONENT_LABELS[part]} is running.`,
  down: (part: ComponentName, hosts: Hosts) => `The ${COMPONENT_LABELS[part]} is down on ${list(hosts)}.`,
  fault: (text: string) => `${capitalized(text)}.`,
  noSpace: ["etcd is out of space (NOSPACE alarm).", `No object can be created or updated. ${PODS_RUN}`],
  partition: (hosts: Hosts): ProblemText => [`Network partition: ${are(hosts)} cut off from etcd's leader.`, PODS_RUN],
  poweredOff: (hosts: Hosts): ProblemText => [`${hosts.length === 1 ? "Host" : "Hosts"} ${are(hosts)} down.`],
  lacksEtcd: (hosts: Hosts) => `${servers(hosts)} cannot use etcd.`,
  /** @param answering the API servers behind a load balancer that still work; empty without a load balancer */
  clientsOf: (failing: Hosts, answering: Hosts) =>
    answering.length > 0
      ? `${servers(answering)} still ${answering.length === 1 ? "answers" : "answer"}.`
      : `${failing.length === 1 ? "Its" : "Their"} clients fail, because there is no load balancer.`,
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
