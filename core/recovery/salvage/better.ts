/** Which of two results is the better: the newer, and among equally new ones, a complete one. */
import type { Outcome } from "./replay/run-plan.ts";

type Result = Pick<Outcome, "complete" | "index" | "revision" | "guessedAfter" | "lost">;

/** @param isSameLog whether their indexes can be compared */
export function isBetter(outcome: Result, best: Result, isSameLog: boolean): boolean {
  if (outcome.complete && !best.complete && outcome.index >= best.index) return true;
  if (isSameLog && guessesLess(outcome, best)) return true;
  if (isSameLog && guessesLess(best, outcome)) return false;
  return (
    (outcome.revision - best.revision ||
      Number(outcome.complete) - Number(best.complete) ||
      outcome.index - best.index) > 0
  );
}

/** A wrong guess can add a revision, so a result with the same entries and a later first guess is no older. */
function guessesLess(one: Result, other: Result): boolean {
  if (lostEnd(one) !== Infinity || one.index < other.index || other.guessedAfter === undefined) return false;
  // Without its last records, a replay may apply writes again that its start has already.
  return (one.guessedAfter ?? one.revision) > Math.min(other.guessedAfter, lostEnd(other) - 1);
}

/** The revision from which all records may be lost. */
function lostEnd({ lost }: Result): number {
  return lost.at(-1)?.to === Infinity ? lost.at(-1)!.from : Infinity;
}
