/** Derives the plan of a round from its seed. */
import { type Random, seededRandom } from "../../core/base/platform/random.ts";
import type { CrashTrigger } from "./crash-disk.ts";
import { type CrashCondition, points } from "./points.ts";

export interface Plan {
  /** cluster size: a single member cannot recover lost data from a peer */
  readonly members: 1 | 3;
  /** undefined: killed from outside, at a random time */
  readonly at: (CrashTrigger & { readonly occasion: CrashCondition }) | undefined;
  /** the member that crashes first */
  readonly victim: number;
  /** how many other members are killed with it; if all are, acknowledged writes survive only on disk */
  readonly others: number;
  readonly random: Random;
}

/** This many consecutive rounds use the same cluster size. */
const BLOCK = 5;
const moments = ["before", "amid", "after"] as const;
const possible = { 1: points.filter(({ occasion }) => occasion !== "catching up"), 3: points } as const;
/** Maps consecutive seeds to distant crash points. Coprime to the length of both lists of points. */
const STRIDE = 23;

export function planOf(seed: number): Plan {
  const random = seededRandom(seed);
  const members = Math.floor(seed / BLOCK) % 2 === 0 ? 3 : 1;
  const victim = random.below(members);
  const others = random.below(5) < 2 ? members - 1 : 0;
  if (seed % 3 === 0) return { members, at: undefined, victim, others, random };
  const choice = possible[members];
  const point = choice[((Math.floor(seed / 3) * 2 + (seed % 3) - 1) * STRIDE) % choice.length]!;
  const nth = 1 + random.below(point.often ? 20 : point.occasion === "load" ? 2 : 1);
  return {
    members,
    at: { point: point.name, nth, moment: moments[random.below(moments.length)]!, occasion: point.occasion },
    victim,
    others,
    random,
  };
}

export function describePlan({ members, at, victim, others }: Plan): string {
  const where =
    at === undefined ? "at a random time" : `${at.moment} "${at.point}", call ${at.nth}, occasion: ${at.occasion}`;
  return `m${victim + 1} of ${members} crashes ${where}${others === 0 ? "" : `, ${others} more with it`}`;
}
