/** Carries the doubts of a partial result into its snapshot, and from there into a later salvage. */
import type { SalvageReport } from "../../contract/diagnosis/report.ts";
import { type PartialMark, readPartialMark } from "../etcd-files/index.ts";
import type { Member } from "./members.ts";
import { type Ranges, union } from "./ranges.ts";
import type { Outcome } from "./replay/run-plan.ts";

/** @returns undefined for a complete result */
export function markFor(
  { keys }: Outcome,
  { complete, lostRevisions, warnings }: SalvageReport,
): PartialMark | undefined {
  return complete ? undefined : { lostRevisions, doubtfulKeys: [...keys], warnings };
}

export function markOf(member: Member | undefined): PartialMark | undefined {
  const file = member?.databases[0]?.file;
  return file && readPartialMark(file);
}

/** A partial snapshot is a valid database, so only its mark shows what it lacks. */
export function withEarlierDoubts(outcome: Outcome): Outcome {
  const mark = markOf(outcome.plan.base?.member);
  if (mark === undefined) return outcome;
  const lost = union([...outcome.lost, ...mark.lostRevisions.map(({ from, to = Infinity }) => ({ from, to }))]);
  return { ...outcome, complete: false, lost, keys: new Map([...outcome.keys, ...mark.doubtfulKeys]) };
}

/** A wrong guess adds a revision, so the cluster's own writes with these numbers may come after the last entry. */
export function uncertainRevisions({ lost, revision, guessedAfter = revision }: Outcome): Ranges {
  return union([...lost, { from: guessedAfter + 1, to: revision }]);
}
