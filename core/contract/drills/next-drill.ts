/** Chooses the drill to recommend after another one. Pure. */
import type { DrillSummary } from "./state.ts";

type Listed = Pick<DrillSummary, "name" | "level" | "minutes" | "topic">;

/** The order of the drill list: easiest first. */
export const byDifficulty = (a: Listed, b: Listed): number =>
  a.level - b.level || a.minutes - b.minutes || (a.name < b.name ? -1 : 1);

/** The next harder drill on the same topic, or else the drill on another topic whose level is nearest, upward first. */
export function nextDrill<T extends Listed>(candidates: readonly T[], done: Listed): T | undefined {
  const others = candidates.filter(({ name }) => name !== done.name).sort(byDifficulty);
  return (
    others.find((one) => one.topic === done.topic && byDifficulty(done, one) < 0) ??
    others.find((one) => one.topic !== done.topic && one.level >= done.level) ??
    others.findLast((one) => one.topic !== done.topic)
  );
}
