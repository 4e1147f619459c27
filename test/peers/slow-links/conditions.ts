/** The network conditions that docs/reference/high-availability.md lists, and what a cluster of three members does under each. */
import type { LinkFaultKind } from "../../../core/contract/faults/link/index.ts";

export interface Settings {
  readonly heartbeatMs: number;
  readonly electionMs: number;
  readonly preVote: boolean;
}

/** A healthy cluster, in real or simulated time. */
export interface Cluster {
  /** The leader at the start, and then its followers. */
  readonly hosts: readonly [string, string, string];
  /** The highest term of any member. */
  term(): number;
  link(from: string, to: string, kind: LinkFaultKind, amount: number): void;
  kill(host: string): Promise<void>;
  pass(ms: number): Promise<void>;
  /** @param acknowledged is called if the write succeeds */
  write(host: string, bytes: number, acknowledged: () => void): void;
}

export type Outcome = "no election" | "elects, and serves" | "elects, and never serves";

export interface Condition {
  readonly name: string;
  readonly settings?: Partial<Settings>;
  /** The size of every eighth write. */
  readonly valueBytes?: number;
  readonly apply: (cluster: Cluster) => Promise<void> | void;
  readonly outcome: Outcome;
}

const OBSERVED_SECONDS = 25;
const DEFAULTS: Settings = { heartbeatMs: 100, electionMs: 1000, preVote: true };
const TUNED = { heartbeatMs: 300, electionMs: 5000 };

export const settingsOf = ({ settings }: Condition): Settings => ({ ...DEFAULTS, ...settings });

/** Sets a fault on both directions of all links, or of the links of one member. */
function shape(cluster: Cluster, links: "all" | "leader" | "follower", kind: LinkFaultKind, amount: number): void {
  const [leader, follower] = cluster.hosts;
  const host = { all: undefined, leader, follower }[links];
  for (const from of cluster.hosts)
    for (const to of cluster.hosts)
      if (from !== to && [undefined, from, to].includes(host)) cluster.link(from, to, kind, amount);
}

/** Raises the round trip in steps that are too small to look like a stall. */
async function slowDown(cluster: Cluster, roundTripMs: number, steps: number): Promise<void> {
  for (let step = 1; step <= steps; step++) {
    const eachWayMs = (roundTripMs / 2) * (step / steps);
    shape(cluster, "all", "delay", eachWayMs);
    await cluster.pass(2 * eachWayMs + 500);
  }
}

async function loseLeader(cluster: Cluster, roundTripMs: number): Promise<void> {
  await slowDown(cluster, roundTripMs, 3);
  await cluster.kill(cluster.hosts[0]);
}

export const CONDITIONS: readonly Condition[] = [
  { name: "no fault", apply: () => undefined, outcome: "no election" },
  { name: "a steady round trip of 1.4 s", apply: (one) => slowDown(one, 1400, 3), outcome: "no election" },
  { name: "jitter of up to 500 ms", apply: (one) => shape(one, "all", "jitter", 500), outcome: "no election" },
  { name: "stalls of 0.5 s", apply: (one) => shape(one, "all", "stall", 500), outcome: "no election" },
  { name: "stalls of 2.5 s", apply: (one) => shape(one, "all", "stall", 2500), outcome: "elects, and serves" },
  {
    name: "stalls of 2.5 s, with an election timeout of 5 s",
    settings: TUNED,
    apply: (one) => shape(one, "all", "stall", 2500),
    outcome: "no election",
  },
  {
    name: "stalls of 2.5 s on the links of a follower",
    apply: (one) => shape(one, "follower", "stall", 2500),
    outcome: "no election",
  },
  {
    name: "stalls of 2.5 s on the links of a follower, without pre-vote",
    settings: { preVote: false },
    apply: (one) => shape(one, "follower", "stall", 2500),
    outcome: "elects, and serves",
  },
  {
    name: "a sudden 2.5 s of latency on the links of the leader",
    apply: (one) => shape(one, "leader", "delay", 2500),
    outcome: "elects, and serves",
  },
  {
    name: "a sudden 2.5 s of latency on the links of a follower",
    apply: (one) => shape(one, "follower", "delay", 2500),
    outcome: "no election",
  },
  {
    name: "the loss of the leader at a round trip of 0.6 s",
    apply: (one) => loseLeader(one, 600),
    outcome: "elects, and serves",
  },
  {
    name: "the loss of the leader at a round trip of 1.4 s",
    apply: (one) => loseLeader(one, 1400),
    outcome: "elects, and never serves",
  },
  {
    name: "values of 1 MB over links of 256 KiB/s",
    valueBytes: 1_000_000,
    apply: (one) => shape(one, "all", "bandwidth", 262_144),
    outcome: "no election",
  },
  {
    name: "values of 100 kB over links of 24 KiB/s",
    valueBytes: 100_000,
    apply: (one) => shape(one, "all", "bandwidth", 24_576),
    outcome: "elects, and serves",
  },
];

/** Applies the condition, and then writes once a second through the follower that no condition singles out. */
export async function observe(cluster: Cluster, { apply, valueBytes = 1 }: Condition): Promise<Outcome> {
  const term = cluster.term();
  await apply(cluster);
  let serves = false;
  for (let second = 0; second < OBSERVED_SECONDS; second++) {
    cluster.write(cluster.hosts[2], second % 8 === 0 ? valueBytes : 1, () => (serves = true));
    await cluster.pass(1000);
  }
  if (cluster.term() > term) return serves ? "elects, and serves" : "elects, and never serves";
  if (!serves) throw new Error("there was no election, and no write succeeded");
  return "no election";
}
