/** Sorts data directories by the history that they belong to, which their IDs alone do not show. */
import { beganAfter, type Directory, hasEntry, requestsOf } from "../../data-directory/index.ts";

/** Only the WAL shows the history. A directory without one joins the first history whose members it lists. */
export function groupByHistory(directories: readonly Directory[]): Directory[][] {
  const groups: Directory[][] = [];
  // A directory that lags can fit two histories, so those that have come furthest are placed first.
  for (const directory of directories.toSorted((a, b) => b.wal.last.index - a.wal.last.index)) {
    const isRelated = (other: Directory): boolean =>
      directory.clusterId === "" || other.clusterId === ""
        ? [...directory.membership.members.keys()].some((id) => other.membership.members.has(id))
        : directory.clusterId === other.clusterId;
    const group = groups.find(
      (one) => one.some(isRelated) && one.every((other) => divergence(directory, other) === ""),
    );
    if (group === undefined) groups.push([directory]);
    else group.push(directory);
  }
  const position = (directory: Directory): number => directories.indexOf(directory);
  for (const group of groups) group.sort((a, b) => position(a) - position(b));
  return groups.sort((a, b) => position(a[0]!) - position(b[0]!));
}

/** @returns a clause about both directories; "" if nothing shows that their histories differ */
export function divergence(a: Directory, b: Directory): string {
  if (a.clusterId !== "" && b.clusterId !== "" && a.clusterId !== b.clusterId) return "have different cluster IDs";
  if (a.lineage.forcedOut.has(b.id) || b.lineage.forcedOut.has(a.id)) return "were separated by --force-new-cluster";
  if (isBlank(a) || isBlank(b)) return "";
  if (new Set([a.lineage.origin, b.lineage.origin].filter(Boolean)).size === 2)
    return "have different beginnings: only one of them was restored from a snapshot";
  const committed = Math.min(...[a, b].map(({ wal }) => wal.runs.findLast((run) => run.committed > 0)?.committed ?? 0));
  // The last common request would decide, but Raft compares only terms: a member of an old history takes the entries of a
  // new one that has reached the same index in the same term. So the first common request must be the same too.
  const [[first], [otherFirst], [last]] = [
    requestsOf(a.wal, "oldest", committed),
    requestsOf(b.wal, "oldest", committed),
    requestsOf(a.wal, "newest", committed),
  ];
  const probes = [
    { entry: first, isShared: first && hasEntry(b.wal, first) },
    { entry: otherFirst, isShared: otherFirst && hasEntry(a.wal, otherFirst) },
    { entry: last, isShared: last && hasEntry(b.wal, last) },
  ];
  const different = probes.find(({ isShared }) => isShared === false)?.entry;
  if (different !== undefined) return `have committed different entries at Raft index ${different.index}`;
  if (probes.some(({ isShared }) => isShared)) return "";
  return beganAfter(a.lineage, b.lineage) || beganAfter(b.lineage, a.lineage)
    ? "have different beginnings: one began after the other had been running"
    : "";
}

/** A member that was started without data, and has not heard from a leader. */
export function isBlank({ lineage, wal, database }: Directory): boolean {
  return lineage.origin === "empty" && wal.last.term === 1 && (database.content?.revision ?? 1) <= 1;
}
