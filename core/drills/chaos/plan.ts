/** Which faults come on chaos day, where and when: all drawn from the seed. Pure. */
import { type Random, seededRandom } from "../../base/platform/random.ts";
import { CHAOS_KINDS, type ChaosKind, type ChaosSpec } from "../format/chaos-spec.ts";

export interface PlannedFault {
  /** from 1, in the order in which they come */
  readonly number: number;
  readonly kind: ChaosKind;
  /** the host that it befalls; of an isolated leader, whoever leads then; "" where it is about the whole cluster */
  readonly host: string;
  /** which of a kind's ways it takes, 0 to 99 */
  readonly way: number;
  /** ms after the day's begin, if nothing has to wait */
  readonly dueMs: number;
}

/** Kinds without which a cluster of three has one member fewer that it could lose: never two of them at a time. */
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
/** Kinds that befall the cluster as a whole. */
const OF_ALL: ReadonlySet<ChaosKind> = new Set<ChaosKind>(["isolated-leader", "nospace", "bad-member"]);
const WAYS = 100;

export const takesAMember = (kind: ChaosKind): boolean => TAKES_A_MEMBER.has(kind);

/** @param hosts of the cluster */
export function planChaos(spec: ChaosSpec, hosts: readonly string[], seed: number): PlannedFault[] {
  const random = seededRandom(seed);
  const kinds = Array.from({ length: Math.ceil(spec.faults / spec.kinds.length) }, () =>
    shuffled(spec.kinds, random),
  ).flat();
  let previous = "";
  return kinds.slice(0, spec.faults).map((kind, at) => {
    // not the same host twice in a row: one learns nothing from looking where one has just looked
    const others = hosts.filter((host) => host !== previous);
    const host = OF_ALL.has(kind) ? "" : others[random.below(others.length)]!;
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

/** The words that somebody who names a fault may use for it. */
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

/** What a report may say, for help texts. */
export const FAULT_WORDS: readonly string[] = [...new Set(CHAOS_KINDS.map((kind) => NAMES[kind][0]!))];

/** @param hosts those that it befell; none: no host need be named */
export function isNamedBy(kind: ChaosKind, hosts: readonly string[], words: readonly string[]): boolean {
  const [what = "", ...where] = words;
  if (!NAMES[kind].includes(what)) return false;
  return hosts.length === 0 || (where.length > 0 && where.every((host) => hosts.includes(host)));
}
