/** Decides whether two stored values of a key are the same, with as little decoding as possible. */
import { isUnavailable } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, sameJson } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Backup } from "../backup.ts";
import { isUnknown, type StoredRecord } from "../../etcd-files/index.ts";
import type { Reading } from "../objects/object-store.ts";

/** A key's value in one of the two backups. */
export interface Side {
  readonly backup: Backup;
  readonly record: StoredRecord;
}

export type Comparison = "unchanged" | "changed" | { readonly unknown: string };

/** The revisions at which the two backups are read. undefined: the newest. */
export interface Revisions {
  readonly old?: number | undefined;
  readonly new?: number | undefined;
}

export function sideOf(backup: Backup, key: string, revision?: number): Side | undefined {
  const record = backup.database.records.at(key, revision);
  return record === undefined || record.deleted ? undefined : { backup, record };
}

/** Equal revisions prove nothing: after a restore, a cluster uses them again for other writes. */
export function sameBytes(old: Side, next: Side): boolean {
  if (old.backup === next.backup && old.record.revision === next.record.revision) return true;
  return (
    !isUnknown(old.record) &&
    !isUnknown(next.record) &&
    old.record.valueBytes === next.record.valueBytes &&
    old.backup.database.value(old.record).equals(next.backup.database.value(next.record))
  );
}

/** For values that are stored differently. @param decode whether to compare them as objects */
export function compareContent(old: Side, next: Side, decode: boolean): Comparison {
  const before = old.backup.objects.plainValue(old.record);
  const after = next.backup.objects.plainValue(next.record);
  if (isUnavailable(before)) return { unknown: before.unavailable };
  if (isUnavailable(after)) return { unknown: after.unavailable };
  if (before.equals(after)) return "unchanged";
  if (!decode) return "changed";
  const [first, second] = readBoth(old, next);
  if (first?.object === undefined || second?.object === undefined) return "changed";
  if (!sameJson(first.object, second.object)) return "changed";
  const undecoded = [...new Set([...first.undecoded, ...second.undecoded])];
  return undecoded.length === 0
    ? "unchanged"
    : { unknown: `equal except perhaps in fields that cannot be decoded (${undecoded.join(", ")})` };
}

/** Both in the same version, so that a storage migration is not a change, and without what every write changes. */
export function readBoth(old: Side | undefined, next: Side | undefined): [Reading | undefined, Reading | undefined] {
  const after = next?.backup.objects.read(next.record);
  const before = old?.backup.objects.read(old.record, after?.object?.apiVersion);
  for (const reading of [before, after]) if (reading?.object !== undefined) removeBookkeeping(reading.object);
  return [before, after];
}

function removeBookkeeping({ metadata }: KubeObject): void {
  delete metadata.managedFields;
  delete metadata.resourceVersion;
  const { annotations } = metadata;
  if (!isPlainObject(annotations)) return;
  // It only repeats the object, and `kubectl replace`, the documented way to re-encrypt Secrets, rewrites it.
  delete annotations["kubectl.kubernetes.io/last-applied-configuration"];
  if (Object.keys(annotations).length === 0) delete metadata.annotations;
}
