/** Compares two backups, or two revisions of one, to show what a restore of the older state would lose. */
import { plural } from "../../../base/text/numbers.ts";
import type { BackupChange, BackupObjectName, BackupSummary, DiffReport } from "../../../contract/backups/report.ts";
import { BackupError, checkpoint, type Task } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { routineGroup } from "../objects/routine.ts";
import { compareContent, type Comparison, type Revisions, sameBytes, type Side, sideOf } from "./compare.ts";
import { keyChanges, type KeySet } from "./key-changes.ts";

export { diffObject } from "./object-diff.ts";

export interface DiffOptions extends Task {
  /** Compare only this Namespace and its objects. */
  readonly namespace?: string | undefined;
  readonly revisions?: Revisions | undefined;
}

type Counts = Record<BackupChange["change"], number>;

/** @throws BackupError if neither has the namespace; the signal's reason */
export async function diffBackups(old: Backup, next: Backup, options: DiffOptions = {}): Promise<DiffReport> {
  const { namespace, revisions = {} } = options;
  const counts = { added: 0, removed: 0, changed: 0, unchanged: 0 };
  const changes: BackupChange[] = [];
  const notCompared: DiffReport["notCompared"][number][] = [];
  const summarized = new Map<string, Counts>();
  const total = old.summary.keys + next.summary.keys;
  let [done, selected, diverged] = [0, 0, false];
  const isSelected = (name: BackupObjectName): boolean =>
    namespace === undefined || namespace === (name.resource === "namespaces" ? name.name : name.namespace);
  // The values of other namespaces are not read.
  const isSame = (before: Side, after: Side): boolean =>
    (namespace !== undefined && !isSelected(next.objects.layout.locate(after.record.key))) || sameBytes(before, after);
  for (const { change, before, after } of keyChanges(keysOf(old, revisions.old), keysOf(next, revisions.new), isSame)) {
    await checkpoint(options, "comparing", (done += before && after ? 2 : 1), total);
    const { backup, record } = (after ?? before)!;
    const name = backup.objects.layout.locate(record.key);
    if (!isSelected(name)) continue;
    selected++;
    const group = routineGroup(backup.summary, name);
    let result: Comparison | BackupChange["change"] = change;
    if (change === "changed") {
      diverged ||= before!.record.revision === after!.record.revision;
      result = compareContent(before!, after!, name.resource !== "" && group === undefined);
    }
    if (group !== undefined) {
      if (result === "unchanged") continue;
      if (!summarized.has(group)) summarized.set(group, { added: 0, removed: 0, changed: 0 });
      summarized.get(group)![typeof result === "string" ? result : "changed"]++;
    } else if (typeof result !== "string") notCompared.push({ ...name, reason: result.unknown });
    else {
      counts[result]++;
      if (result !== "unchanged") changes.push({ ...name, change: result });
    }
  }
  if (namespace !== undefined && selected === 0)
    throw new BackupError(
      "not-found",
      `neither ${old === next ? "revision" : "backup"} has the namespace "${namespace}"`,
    );
  return {
    old: summaryAt(old, revisions.old),
    new: summaryAt(next, revisions.new),
    ...counts,
    changes: changes.sort(byName),
    notCompared: notCompared.sort(byName),
    summarized: [...summarized.keys()].sort().map((resource) => ({ resource, ...summarized.get(resource)! })),
    notes: [...relationNotes(old, next, diverged), ...notComparedNotes(notCompared)],
  };
}

/** The order of revisions is about that of the file, which suits a disk. */
function keysOf(backup: Backup, revision: number | undefined): KeySet<Side> {
  const { records } = backup.database;
  return {
    *entries() {
      if (revision === undefined) {
        for (const { record, live } of records.all()) if (live) yield [record.key, { backup, record }];
        return;
      }
      for (const key of records.keys) {
        const side = sideOf(backup, key, revision);
        if (side !== undefined) yield [key, side];
      }
    },
    get: (key) => sideOf(backup, key, revision),
  };
}

function summaryAt(backup: Backup, revision: number | undefined): BackupSummary {
  if (revision === undefined) return backup.summary;
  const keys = backup.database.records.keys.filter((key) => sideOf(backup, key, revision) !== undefined).length;
  return { ...backup.summary, revision, keys };
}

function byName(a: BackupObjectName, b: BackupObjectName): number {
  const field = (["resource", "namespace", "name"] as const).find((one) => a[one] !== b[one]);
  return field === undefined ? 0 : a[field] < b[field] ? -1 : 1;
}

/** @param diverged a key has different values at the same revision */
function relationNotes(old: Backup, next: Backup, diverged: boolean): string[] {
  const [first, second] = [old.clusterUid, next.clusterUid];
  if (first !== undefined && second !== undefined && first !== second)
    return ["These are backups of different clusters: their kube-system namespaces have different UIDs."];
  const notes: string[] = [];
  const [before, after] = [old.summary, next.summary];
  if (before.revision > after.revision)
    notes.push(
      `${before.file.name} has a higher revision than ${after.file.name} (${before.revision} and ${after.revision}). ` +
        "Either it is the newer backup and the two should be swapped, or the cluster was restored in between.",
    );
  if (diverged)
    notes.push(
      "The backups have different values at the same revision: they are of different clusters, " +
        "or the cluster was restored in between, or one is damaged.",
    );
  return notes;
}

function notComparedNotes(notCompared: DiffReport["notCompared"]): string[] {
  const counts = new Map<string, number>();
  for (const { reason } of notCompared) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  return [...counts].map(([reason, count]) => `${plural(count, "object")} may or may not have changed: ${reason}.`);
}
