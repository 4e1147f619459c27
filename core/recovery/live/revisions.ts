/**
 * What the Status responses of two members prove about their revisions. The revision is a function of the Raft log, and
 * an entry raises it by at most 1. But etcd reads the revision before the indexes, and without a lock, so one response
 * gives only bounds: its revision is at most that of its committed index, and the next response's revision is at least
 * that of its applied index.
 */
import type { Position } from "./observation.ts";

/** The applied index of each response, with the highest revision that the member can have had there. */
function upperBounds(positions: readonly Position[]): { index: number; revision: number }[] {
  return positions.slice(1).map(({ revision }, at) => ({ index: positions[at]!.appliedIndex, revision }));
}

/** @returns by how many revisions `member` is certainly behind `other` at one index; 0 if nothing proves that it is */
export function revisionsMissing(member: readonly Position[], other: readonly Position[]): number {
  const gaps = upperBounds(member).flatMap((most) =>
    other.map(({ revision, committedIndex }) => revision - Math.max(0, committedIndex - most.index) - most.revision),
  );
  return Math.max(0, ...gaps);
}

/** Those at which the bounds meet, because no write was under way. */
function exact(positions: readonly Position[]): Position[] {
  return positions.filter(
    ({ revision, committedIndex, appliedIndex }, at) =>
      committedIndex === appliedIndex && positions[at + 1]?.revision === revision,
  );
}

/** @returns the exact position of each member at the latest index that all were seen at, if there is one */
export function atOneIndex(members: readonly (readonly Position[])[]): Position[] | undefined {
  const all = members.map(exact);
  return all[0]
    ?.map(({ appliedIndex }) => all.flatMap((own) => own.find((one) => one.appliedIndex === appliedIndex) ?? []))
    .findLast((found) => found.length === members.length);
}
