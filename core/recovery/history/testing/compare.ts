/** Compares a history with what a `RecordedCluster` really had. */
import { inspect } from "node:util";
import { expect } from "vitest";
import type { Backup } from "../../backup/backup.ts";
import { isUnknown, UNKNOWN_OR_ABSENT } from "../../etcd-files/database/read-record.ts";
import type { RecordedCluster } from "./recorded-cluster.ts";

/** Every key at every revision is right, or is named as unknown, or is covered by a deletion without names or a gap. */
export function compare(backup: Backup, cluster: RecordedCluster): { unknown: number } {
  const { database, summary, reach } = backup;
  let unknown = 0;
  for (let revision = Math.max(1, summary.compactRevision); revision <= summary.revision; revision++)
    for (const key of cluster.keys) {
      const [found, truth] = [database.records.at(key, revision), cluster.at(key, revision)];
      const record = found?.deleted === true ? undefined : found;
      let isRight: boolean;
      if (record === undefined) isRight = truth === undefined || isUnnamed(backup, cluster, key, revision);
      else if (isUnknown(record))
        isRight = ++unknown > 0 && (truth !== undefined || record.encoding === UNKNOWN_OR_ABSENT);
      else
        isRight =
          truth?.value.equals(database.value(record)) === true &&
          [truth.modRevision, summary.compactRevision].includes(record.revision) &&
          [truth.createRevision, 0].includes(record.createRevision) &&
          [truth.version, 0].includes(record.version);
      if (!isRight)
        expect.fail(
          `${key} at revision ${revision}: ${inspect({ record, truth, reach, from: summary.compactRevision })}`,
        );
    }
  return { unknown };
}

/** Whether the history says that it may lack this version: the WAL names none of the writes up to its deletion. */
function isUnnamed({ reach }: Backup, cluster: RecordedCluster, key: string, revision: number): boolean {
  const isInGap = (one: number): boolean => reach.gaps.some(({ from, to }) => from <= one && one <= to);
  for (let at = revision; ;) {
    const next = cluster.changeAfter(key, at);
    if (next === undefined) return false;
    if (next.deleted) return isInGap(next.revision) || reach.unnamedDeletions.includes(next.revision);
    if (!isInGap((at = next.revision))) return false;
  }
}
