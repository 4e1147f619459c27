/** Explains why the inputs cannot give a revision, and what would. */
import { BackupError } from "../../etcd-files/index.ts";
import { revisionOf } from "../database/tree.ts";
import type { History, Plan } from "../plans.ts";
import { complement, FIRST_WRITE, only, type RevisionRange, union, within } from "../ranges.ts";
import { revisionsText } from "../report/lists.ts";

/** The revisions at which a plan can stop. */
export interface Reach extends RevisionRange {
  readonly plan: Plan;
}

interface Attempts {
  readonly histories: readonly History[];
  readonly reaches: readonly Reach[];
  readonly highestRevision: number;
  /** as in `Recovery` */
  readonly mismatch: string;
}

export function unreachable(revision: number, attempts: Attempts): BackupError {
  const { histories, reaches, highestRevision, mismatch } = attempts;
  const possible = within(union(reaches), complement(union([{ from: 0, to: FIRST_WRITE - 1 }, only(revision)])));
  const offer = `The inputs can give ${possible.length === 0 ? "no revision" : revisionsText(possible)}.`;
  const refuse = (...sentences: string[]): BackupError => new BackupError("not-found", sentences.join(" "));
  if (revision < FIRST_WRITE) return refuse(`revision ${revision} is the empty cluster before the first write.`, offer);
  // Without a plan that runs to the end of a WAL, the revisions of its last entries are not known.
  const isEndKnown = histories.every(({ log }) =>
    log.indexes.slice(-1).every(({ to }) => reaches.some(({ plan }) => plan.history.log === log && plan.reach >= to)),
  );
  if (revision > highestRevision && isEndKnown)
    return refuse(
      `revision ${revision} is after the end of the inputs, which is revision ${highestRevision}.`,
      offer,
      "Another member's data directory may have later writes.",
    );
  return refuse(
    `no input reaches revision ${revision}.`,
    offer,
    ...(mismatch === "" ? [] : [`A WAL does not continue a database: ${mismatch}.`]),
    ...laterDatabase(revision, histories),
    whatIsNeeded(revision, histories),
    "quorum-lab backup extract with --at or --revision may still get objects back.",
  );
}

function laterDatabase(revision: number, histories: readonly History[]): string[] {
  const later = histories
    .flatMap(({ candidates }) => candidates)
    .find(({ tree }) => tree.compacted <= revision && revision < revisionOf(tree));
  if (later === undefined) return [];
  return [`${later.member.name} has the keys of that revision, but nothing shows its users, roles and leases then.`];
}

function whatIsNeeded(revision: number, histories: readonly History[]): string {
  const snapshot = `a snapshot of this cluster from revision ${revision} or earlier`;
  const history = histories.find(({ log }) => log.indexes.length > 0);
  if (history === undefined) return `It needs ${snapshot}, and a data directory whose WAL reaches back to it.`;
  const { indexes } = history.log;
  const anchors = history.candidates.flatMap(({ tree }) => tree.anchors).sort((a, b) => a.index - b.index);
  const known = anchors.findLast((anchor) => anchor.revision <= revision) ?? anchors[0];
  const { from } = indexes.findLast((part) => part.from <= (known?.index ?? Infinity)) ?? indexes[0]!;
  const first = anchors.find(({ index }) => index >= from);
  if (first === undefined) return `It needs ${snapshot} that was taken after the WAL begins, at Raft entry ${from}.`;
  // Each entry adds at most one revision.
  const earliest = Math.max(1, first.revision - (first.index - from) - 1);
  const beginning = `The WAL begins at Raft entry ${from}, between revisions ${earliest} and ${first.revision}`;
  return revision < earliest
    ? `${beginning}, so it needs ${snapshot}, and older WAL files that reach back to that snapshot.`
    : `${beginning}, so it needs ${snapshot} that was taken after that entry.`;
}
