/** Finds an object's state before its deletion began. With finalizers, that is long before its key is deleted. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import type { Backup } from "../backup.ts";
import type { StoredRecord } from "../../etcd-files/index.ts";
import type { ObjectEntry } from "../objects/object-store.ts";

export interface LastState {
  readonly entry: ObjectEntry;
  /** The revision that set its deletionTimestamp, or else deleted its key. 0: its deletion has not begun. */
  readonly began: number;
  /** The state before the deletion has been compacted, and `entry` has the oldest one that is left. */
  readonly compacted: boolean;
}

/** @returns undefined if the key has no value at or before that revision */
export function lastState(backup: Backup, key: string, revision: number): LastState | undefined {
  const entry = backup.objects.entry(key, revision);
  if (entry === undefined) return undefined;
  let { record, deletedAt: began } = entry;
  while (isTerminating(backup, record)) {
    began = record.revision;
    const earlier = backup.database.records.at(key, began - 1);
    if (earlier === undefined || earlier.deleted) return { entry: { ...entry, record }, began, compacted: true };
    record = earlier;
  }
  return { entry: { ...entry, record }, began, compacted: false };
}

/** That state as stored; undefined if it is unreadable. The key must have a value at or before the revision. */
export function lastObject(backup: Backup, key: string, revision: number): KubeObject | undefined {
  const { objects } = backup;
  const { object } = objects.readStored(objects.entry(key, revision)!.record);
  if (object?.metadata.deletionTimestamp === undefined) return object;
  return objects.readStored(lastState(backup, key, revision)!.entry.record).object;
}

/** If the object was deleted and then created again: the last revision before that deletion began. */
export function beforeRecreation(backup: Backup, { key, record }: ObjectEntry): number | undefined {
  const earlier = lastState(backup, key, record.createRevision - 1);
  return earlier === undefined || earlier.began === 0 ? undefined : revisionBefore(backup, earlier);
}

/** The last revision before the deletion began, or the oldest one in the history. */
export function revisionBefore(backup: Backup, { began, compacted }: LastState): number {
  return Math.max(compacted ? began : began - 1, backup.summary.compactRevision);
}

/** At the newest revision. */
export function isStillTerminating(backup: Backup, key: string): boolean {
  const newest = backup.objects.entry(key);
  return newest?.deletedAt === 0 && isTerminating(backup, newest.record);
}

function isTerminating(backup: Backup, record: StoredRecord): boolean {
  return typeof backup.objects.readStored(record).object?.metadata.deletionTimestamp === "string";
}
