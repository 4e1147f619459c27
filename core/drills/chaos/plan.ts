/** Plans the faults of a chaos drill: kind, host and time, all derived from the seed. Pure. */
import { type Random, seededRandom } from "../../base/platform/random.ts";
import { CHAOS_KINDS, type ChaosKind, type ChaosSpec } from "../format/chaos-spec.ts";

export interface PlannedFault {
  /** 1-based, in order of injection. */
  readonly number: number;
  readonly kind: ChaosKind;
  /** The affected host; "" for a cluster-wide fault, and for an isolated leader, whose host is chosen at injection. */
  readonly host: string;
  /** Selects a variant of the kind; 0 to 99. */
  readonly way: number;
  /** Earliest time of injection, in ms after the start of the drill. */
  readonly dueMs: number;
}

/** Kinds that use up the one failure that a three-member cluster tolerates. Two of them are never active together. */
const TAKES_A_MEMBER: ReadonlySet<ChaosKind> = new Set<ChaosKind>([
  "killed",
  "cut",
  "isolated-leader",
  "corrupt",
  "wrong-flag",
  "expired-certificate",
  "deleted-data",
  "bad-member",
]);
/** Kinds that have no planned host. */
const CLUSTER_WIDE: ReadonlySet<ChaosKind> = new Set<ChaosKind>(["isolated-leader", "nospace", "bad-member"]);
const WAYS = 100;

export const takesMemberDown = (kind: ChaosKind): boolean => TAKES_A_MEMBER.has(kind);

/** @param hosts the hosts of the cluster */
export function planChaos(spec: ChaosSpec, hosts: readonly string[], seed: number): PlannedFault[] {
  const random = seededRandom(seed);
  const kinds = Array.from({ length: Math.ceil(spec.faults / spec.kinds.length) }, () =>
    shuffled(spec.kinds, random),
  ).flat();
  let previous = "";
  return kinds.slice(0, spec.faults).map((kind, at) => {
    // never the same host twice in a row, so that the learner has to locate each fault
    const others = hosts.filter((host) => host !== previous);
    const host = CLUSTER_WIDE.has(kind) ? "" : others[random.below(others.length)]!;
    if (host !== "") previous = host;
    const jitter = spec.faults === 1 ? 0 : random.below(1000) / 4000;
    return {
      number: at + 1,
      kind,
      host,
      way: random.below(WAYS),
      dueMs: Math.round(
        spec.faults === 1 ? 0 : (spec.overMs / (spec.faults - 1)) * Math.max(0, at - (at === 0 ? 0 : jitter)),
      ),
    };
  });
}

function shuffled<T>(list: readonly T[], random: Random): T[] {
  const left = [...list];
  return list.map(() => left.splice(random.below(left.length), 1)[0]!);
}

/** The names that `drill found` accepts for each kind. */
const NAMES: Readonly<Record<ChaosKind, readonly string[]>> = {
  killed: ["killed", "stopped"],
  cut: ["network", "cut"],
  "isolated-leader": ["network", "isolated-leader", "isolated"],
  "slow-disk": ["slow-disk", "disk"],
  nospace: ["nospace", "quota"],
  corrupt: ["corrupt"],
  "wrong-flag": ["wrong-flag", "configuration"],
  "expired-certificate": ["expired-certificate", "certificate"],
  "deleted-data": ["deleted-data", "no-data"],
  "bad-member": ["bad-member", "member"],
};

/** The fault names that the help text lists. */
export const FAULT_REPORT_NAMES: readonly string[] = [...new Set(CHAOS_KINDS.map((kind) => NAMES[kind][0]!))];

/** Whether a report matches a fault. @param hosts the affected hosts; if empty, the report need not name a host */
export function isNamedBy(kind: ChaosKind, hosts: readonly string[], words: readonly string[]): boolean {
  const [what = "", ...where] = words;
  if (!NAMES[kind].includes(what)) return false;
  return hosts.length === 0 || (where.length > 0 && where.every((host) => hosts.includes(host)));
}
