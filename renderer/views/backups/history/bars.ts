/** The histogram's heights, and how keys move its selection. */
import type { TimelineBar } from "../../../../core/contract/backups/timeline.ts";

/** From 0 to 1. A square root keeps a single change visible beside a burst of thousands. */
export function heightOf(changes: number, most: number): number {
  return changes === 0 ? 0 : Math.max(0.06, Math.sqrt(changes / most));
}

/**
 * The bar that a key moves to. Empty bars are skipped.
 * @param cursor -1 if no bar is selected. Left then begins at the newest changes, and Right at the oldest.
 * @returns undefined for any other key, or if there is no such bar
 */
export function barAfterKey(bars: readonly TimelineBar[], cursor: number, key: string): number | undefined {
  const filled = bars.flatMap(({ changes }, at) => (changes > 0 ? [at] : []));
  if (key === "ArrowLeft") return filled.findLast((at) => at < cursor || cursor < 0);
  if (key === "ArrowRight") return filled.find((at) => at > cursor);
  return key === "Home" ? filled[0] : key === "End" ? filled.at(-1) : undefined;
}
