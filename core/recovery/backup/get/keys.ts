/** A backup's keys by prefix, for a database without Kubernetes or for the keys that are not objects. */
import { isUtf8 } from "node:buffer";
import { isUnavailable } from "../../findings/index.ts";
import { checkpoint, isUnknown, type Task } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { Scope } from "./elsewhere.ts";
import type { ReadProblems } from "./read-problems.ts";

export interface KeyDocument {
  readonly key: string;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly deletionRevision?: number;
  /** text if the value is valid UTF-8 */
  readonly encoding: "text" | "base64";
  readonly value: string;
}

/** In key order; no value is read. */
export async function keysWithPrefix(
  { database, objects }: Backup,
  prefixes: readonly string[],
  { revision, deleted }: Omit<Scope, "namespace">,
  task: Task,
): Promise<ObjectEntry[]> {
  const keys = database.records.keys.filter((key) => prefixes.some((prefix) => key.startsWith(prefix))).sort();
  const entries: ObjectEntry[] = [];
  for (const [index, key] of keys.entries()) {
    await checkpoint(task, "decoding", index, keys.length);
    const entry = objects.entry(key, revision);
    if (entry !== undefined && entry.deletedAt > 0 === deleted) entries.push(entry);
  }
  return entries;
}

/** The value is decrypted if that is possible, and otherwise as it is stored. @returns undefined if it is unknown */
export function keyDocument(
  { database, objects }: Backup,
  { key, record, deletedAt }: ObjectEntry,
  problems: ReadProblems,
): KeyDocument | undefined {
  const plain = objects.plainValue(record);
  if (isUnavailable(plain) && isUnknown(record)) return void problems.addUnknown("key", key, plain.unavailable);
  if (isUnavailable(plain)) problems.add("key", key, `shown as stored, ${plain.unavailable}`);
  const value = isUnavailable(plain) ? database.value(record) : plain;
  const isText = isUtf8(value);
  return {
    key,
    createRevision: record.createRevision,
    modRevision: record.revision,
    version: record.version,
    ...(deletedAt > 0 && { deletionRevision: deletedAt }),
    encoding: isText ? "text" : "base64",
    value: value.toString(isText ? "utf8" : "base64"),
  };
}
