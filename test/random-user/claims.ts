/** Compares each sentence of the headline with the probes. A sentence that is in neither table fails the test. */
import { setTimeout as sleep } from "node:timers/promises";
import { COMPONENT_LABELS } from "../../core/contract/control-plane/components.ts";
import type { LabState } from "../../core/contract/state.ts";
import { statusMessageOf } from "../../renderer/derive/headline.ts";
import type { AppWindow } from "./app-window.ts";
import { Defect } from "./defect.ts";
import { type Findings, type Probe, probe } from "./probes.ts";

type Probed = NonNullable<ReturnType<Findings["get"]>>;
const hostsWith = (all: Findings, holds: (found: Probed) => boolean): string[] =>
  [...all].flatMap(([host, found]) => (holds(found) ? host : []));
const hostsIn = (text: string): string[] => text.match(/\bm\d\b/g) ?? [];
const clusterOf = ({ status = "" }: Probed): string | undefined => /"ClusterID" : (\d+)/.exec(status)?.[1];

/** A member that was restored by itself serves too, but in a cluster of its own. The largest cluster counts. */
function serving(all: Findings): string[] {
  const inCluster = (id: string | undefined): string[] =>
    hostsWith(all, (found) => found.read === "0" && [undefined, id].includes(clusterOf(found)));
  return [...all.values()].map((found) => inCluster(clusterOf(found))).sort((a, b) => b.length - a.length)[0] ?? [];
}

const hasQuorum = (all: Findings): boolean => serving(all).length > 0;
const answering = (all: Findings): string[] => hostsWith(all, ({ metrics }) => metrics !== "");
const leads = (all: Findings, host: string): boolean => all.get(host)?.metrics.includes("is_leader 1") === true;
/** A member cannot tell its term to a client whose certificate it refuses. */
const isInTerm = (all: Findings, host: string, term: string): boolean =>
  [undefined, term].includes(/"RaftTerm" : (\d+)/.exec(all.get(host)?.status ?? "")?.[1]);
const pods = (all: Findings): number => [...all.values()].reduce((sum, found) => sum + Number(found.pods), 0);
const runningAt = (all: Findings, label: string): string[] => {
  const [program] = Object.entries(COMPONENT_LABELS).find(([, each]) => each === label)!;
  return hostsWith(all, ({ processes }) => processes.split(" ").some((each) => each.endsWith(`:${program}`)));
};
const hasAlarm = (all: Findings, name: string): boolean =>
  hostsWith(all, ({ status }) => status.includes(`alarm:${name}`)).length > 0;
const owners = (all: Findings): string[] => hostsWith(all, ({ addresses }) => addresses.includes(" "));
const PART = `(${Object.values(COMPONENT_LABELS).join("|")})`;

type Claim = readonly [sentence: RegExp, holds: (all: Findings, ...groups: string[]) => boolean];

const CLAIMS: readonly Claim[] = [
  [/^kubectl works on (\w+)$/, (all, host) => all.get(host)?.kubectl === "0"],
  [/^kubectl fails on (\w+)$/, (all, host) => all.get(host)?.kubectl === "1"],
  [/^(\d+)(?: of \d+)? pods? running$/, (all, count) => pods(all) === Number(count)],
  [/^\d+ pods?(.*) (?:is|are) gone$/, (all, on) => hostsIn(on).every((host) => (all.get(host)?.pods ?? "0") === "0")],
  [/^(?:etcd: )?(\d+) of \d+ members? serving$/, (all, count) => serving(all).length === Number(count)],
  [/^(\w+) is leader in term (\d+)(?:; reads.*)?$/, (all, host, term) => leads(all, host) && isInTerm(all, host, term)],
  [/^(\w+) was elected in term \d+ but has only/, (all, host) => leads(all, host) && !hasQuorum(all)],
  [/^Quorum lost: (\d+) of /, (all, count) => !hasQuorum(all) && answering(all).length <= Number(count)],
  [/^(No leader|etcd has no leader)$|; writes are blocked/, (all) => !hasQuorum(all)],
  [/^(All members are down|No member is responding|No etcd yet)$/, (all) => answering(all).length === 0],
  [
    /^(m\d.*) (?:is|are) paused$/,
    (all, hosts) => hostsIn(hosts).every((host) => all.get(host)?.processes.includes("T:etcd")),
  ],
  [/^(NOSPACE|CORRUPT) alarm: /, hasAlarm],
  [/^etcd rejects writes$/, (all) => hasAlarm(all, "")],
  [/^Hosts? (.*) (?:is|are) down$/, (all, hosts) => hostsIn(hosts).every((host) => !all.has(host))],
  [new RegExp(`^No ${PART} is running$`), (all, part) => runningAt(all, part).length === 0],
  [
    new RegExp(`^The ${PART} is down on (.*)$`),
    (all, part, on) => !runningAt(all, part).some((host) => on.includes(host)),
  ],
  [/^No host has the virtual IP$/, (all) => owners(all).length === 0],
  [/^(.*) (?:both|all) have the virtual IP /, (all, hosts) => String(owners(all)) === String(hostsIn(hosts))],
  [
    /^(\w+) has the virtual IP, but its load balancer is down$/,
    (all, host) => owners(all).includes(host) && !runningAt(all, "load balancer").includes(host),
  ],
  [/ expired on (.*)$/, (all, hosts) => hostsIn(hosts).every((host) => all.get(host)?.expired !== "0")],
  [
    /^The API servers? on (.*) cannot use etcd$/,
    (all, hosts) => hostsIn(hosts).every((host) => all.get(host)?.apiserver !== "0"),
  ],
  [/^Network partition: (.*) cut off/, (all, hosts) => !serving(all).some((host) => hosts.includes(host))],
];

/** The sentences that no command can test at once. */
const NOT_PROBED: readonly RegExp[] = [
  // They repeat a fault that the user has set. The list of faults is checked.
  new RegExp(`^The ${PART} on \\w+ is (paused|isolated|cut off)`),
  /^Step mode/,
  // They state a rule, or follow by arithmetic from a claim.
  /^(One more failure loses quorum|Tolerates \d+ more failures?|Writes and linearizable reads need )/,
  /^(Deployments do not scale, and|New pods stay Pending|A silent node becomes NotReady)/,
  // A probe would have to read etcd without the API servers, and over a period.
  /^(The Leases? of nodes? .* expired|No .* is active|None has acquired its Lease)$/,
  /^(API server caches on .* may be stale|etcd's revision went backward)$/,
];

/** A lab must not stay at a headline like this. */
const TRANSIENT = /^(The cluster is starting|\d+ of \d+ members running; waiting)/;

/** @returns what is wrong with the headline; undefined if nothing is */
function objectionTo(headline: string, all: Findings, isStepping: boolean): string | undefined {
  for (const sentence of headline.split(/\.(?: |$)/).filter((each) => each.trim() !== "")) {
    const claim = CLAIMS.find(([pattern]) => pattern.test(sentence));
    if (claim !== undefined && !claim[1](all, ...claim[0].exec(sentence)!.slice(1))) return `"${sentence}" is untrue`;
    if (TRANSIENT.test(sentence) && hasQuorum(all)) return "the cluster has started";
    if (claim === undefined && ![...NOT_PROBED, TRANSIENT].some((pattern) => pattern.test(sentence)))
      return `"${sentence}" has no probe in claims.ts`;
  }
  const kubectl = [...all.values()].find((found) => found.node === "0" && found.kubectl !== "none")?.kubectl;
  // In Raft's step mode, the lab sends no request, because it would add messages to those that the user delivers.
  if (kubectl === "1" && !isStepping && !headline.startsWith("kubectl fails"))
    return "it does not begin with the failure of kubectl";
  return undefined;
}

/** The probes that take much CPU time run only if the headline has one of these words. */
const COSTLY: Partial<Record<Probe, RegExp>> = {
  status: /in term|serving|alarm|rejects/,
  apiserver: /cannot use etcd/,
  pods: /pod/,
  expired: /certificate/,
  addresses: /virtual IP/,
  kubectl: /kubectl/,
};

function probesFor(headline: string, { controlPlane }: LabState): Set<Probe> {
  const costly = Object.entries(COSTLY).flatMap(([name, words]) => (words.test(headline) ? (name as Probe) : []));
  return new Set(["read", "metrics", "node", "processes", ...costly, ...(controlPlane ? (["kubectl"] as const) : [])]);
}

function headlineOf({ state }: AppWindow): string {
  const { first, rest } = statusMessageOf(state, true, "", Date.now(), Date.now());
  return `${first} ${rest}`.trim();
}

/** The lab needs some seconds to notice a change, and a busy computer makes a probe time out. */
const SETTLES_MS = 90_000;

export async function checkHeadline(window: AppWindow): Promise<void> {
  const deadline = Date.now() + SETTLES_MS;
  for (let seconds = 1; ; seconds = Math.min(5, seconds + 1)) {
    const headline = headlineOf(window);
    const all = await probe(window, seconds, probesFor(headline, window.state));
    const objection = objectionTo(headline, all, window.state.mail.stepping);
    if (objection === undefined) return;
    if (Date.now() > deadline)
      throw new Defect("headline", `the headline is "${headline}", but ${objection}\n${JSON.stringify([...all])}`);
    await sleep(500);
  }
}
