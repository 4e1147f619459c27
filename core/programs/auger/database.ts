/** auger extract, analyze and checksum: offline inspection of the keys in a member's database or a snapshot. */
import type { Bucket } from "../../etcd/bbolt/bucket.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import { isTombstone, mainOf } from "../../etcd/mvcc/revision.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { existsSync } from "../../base/platform/permissions/fs.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { DecodeError, protobufType } from "../../kubernetes/schema/index.ts";
import { ExitError } from "../cobra/command.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { sortedInSteps, type Steps } from "../long-work.ts";
import { type Output, printAll } from "../print-all.ts";
import type { ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { failure, objectIn, formatStoredValue } from "./values.ts";
import { jsonText } from "../../kubernetes/schema/json-text.ts";

/** The length of each list that `analyze` prints. */
const TOP = 12;

/** Runs a command on the buckets of the `--file` database. Waits if a member holds the file lock. */
export function inDatabase(read: (root: Bucket, flags: FlagSet, io: ProgramIo) => Output) {
  return async (flags: FlagSet, io: ProgramIo): Promise<void> => {
    const name = flags.string("file");
    if (name === "" || !existsSync(io.path(name))) throw failure(`file does not exist: ${name}`);
    const database = await whenUnlocked(io, () =>
      Database.open(programDisk, io.path(name), { readOnly: true, shared: true }),
    );
    const transaction = database.beginRead();
    try {
      await printAll(io, read(transaction.root, flags, io));
    } finally {
      transaction.rollback();
      await database.close();
    }
  };
}

function bucketOf(root: Bucket, name: string): Bucket {
  const bucket = root.bucket(Buffer.from(name));
  if (bucket === undefined) throw failure(`invalid etcd boltdb: missing "${name}" bucket`);
  return bucket;
}

function compactedAt(root: Bucket): number {
  const mark = bucketOf(root, "meta").get(Buffer.from("finishedCompactRev"));
  return mark === undefined ? 0 : mainOf(mark);
}

/** --revision, or 0 for the latest. The data that remains of a compacted revision is not the state at that revision. */
function revisionOf(root: Bucket, flags: FlagSet): number {
  const until = flags.int("revision");
  if (until > 0 && until < compactedAt(root)) throw failure("required revision has been compacted");
  return until;
}

/** Oldest first. @param until 0 for all */
function* changes(root: Bucket, until = 0): Iterable<{ readonly revision: Buffer; readonly pair: KeyValue }> {
  for (const { key, value } of bucketOf(root, "key").entries()) {
    if (until > 0 && mainOf(key) > until) return;
    yield { revision: key, pair: KeyValue.decode(value) };
  }
}

interface Key {
  /** a binary string, which sorts in byte order */
  readonly id: string;
  /**
   * the revision of its last value, as a binary string, because a retained buffer would keep its whole page in memory
   */
  readonly revision: string;
  readonly bytes: number;
  readonly versions: number;
  readonly bytesOfAll: number;
  /** the result of `typeOf` for its last value */
  readonly type: string | undefined;
}

const bytesOf = (binary: string): Buffer => Buffer.from(binary, "latin1");
const nameOf = ({ id }: Key): string => bytesOf(id).toString();

/** The keys that are not deleted, in order. */
function* keysAt(root: Bucket, until: number, typeOf?: (value: Buffer) => string | undefined): Steps<Key[]> {
  const keys = new Map<string, Key>();
  for (const { revision, pair } of changes(root, until)) {
    const id = pair.key.toString("latin1");
    const { versions = 0, bytesOfAll = 0 } = keys.get(id) ?? {};
    const bytes = pair.value.length;
    if (isTombstone(revision)) keys.delete(id);
    else
      keys.set(id, {
        id,
        revision: revision.toString("latin1"),
        bytes,
        versions: versions + 1,
        bytesOfAll: bytesOfAll + bytes,
        type: typeOf?.(pair.value),
      });
    yield;
  }
  return yield* sortedInSteps([...keys.values()], (one, other) => (one.id < other.id ? -1 : 1));
}

const valueOf = (root: Bucket, { revision }: Key): Buffer =>
  KeyValue.decode(bucketOf(root, "key").get(bytesOf(revision))!).value;

function unlessOther<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ExitError || error instanceof DecodeError) return undefined;
    throw error;
  }
}

const FIELDS = new Map<string, (key: Key, root: Bucket) => string | number>([
  ["key", nameOf],
  ["value-size", ({ bytes }) => bytes],
  ["all-versions-value-size", ({ bytesOfAll }) => bytesOfAll],
  ["version-count", ({ versions }) => versions],
  ["value", (key, root) => unlessOther(() => jsonText(objectIn(valueOf(root, key)))) ?? "null"],
]);
export const FIELD_NAMES = [...FIELDS.keys()];

function* listed(root: Bucket, flags: FlagSet): Output {
  const names = flags.string("fields").split(",");
  const unknown = names.find((name) => !FIELDS.has(name));
  if (unknown !== undefined) throw failure(`unrecognized field: ${unknown}`);
  const prefix = flags.string("keys-by-prefix");
  for (const key of yield* keysAt(root, revisionOf(root, flags)))
    yield nameOf(key).startsWith(prefix)
      ? `${names.map((name) => FIELDS.get(name)!(key, root)).join(" ")}\n`
      : undefined;
}

/** Includes the versions of deleted keys until they are compacted. */
function* versioned(root: Bucket, flags: FlagSet, io: ProgramIo): Output {
  const key = flags.string("key");
  const pairs: KeyValue[] = [];
  const until = revisionOf(root, flags);
  for (const { pair } of changes(root, until)) {
    if (pair.key.toString() === key) pairs.push(pair);
    yield;
  }
  if (flags.bool("list-versions")) return yield* pairs.map(({ version }) => `${version}\n`);
  const wanted = flags.string("version");
  // a deletion has version 0
  if (until > 0 && wanted === "" && (pairs.at(-1)?.version ?? 0) === 0)
    throw failure(`key not found at revision ${until}: ${key}`);
  if (pairs.length === 0 && wanted === "") throw failure(`no versions found for key: ${key}`);
  const found = pairs.findLast(({ version }) => (wanted === "" ? version > 0 : String(version) === wanted));
  if (found === undefined) throw failure(`key not found: ${key}`);
  if (found.value.length === 0) throw failure("0 byte value");
  yield* flags.bool("raw") ? [found.value, "\n"] : [formatStoredValue(found.value, flags.string("output"), io)];
}

export function extract(root: Bucket, flags: FlagSet, io: ProgramIo): Output {
  if (flags.string("key") !== "") {
    if (flags.changed("keys-by-prefix")) throw failure("--keys-by-prefix and --key may not be used together");
    return versioned(root, flags, io);
  }
  const alone = ["list-versions", "version"].find((name) => flags.changed(name));
  if (alone !== undefined) throw failure(`--${alone} may only be used with --key`);
  return listed(root, flags);
}

/** "v1/Pod"; undefined for a value that is not an object. */
function typeName(read: () => { readonly apiVersion: string; readonly kind: string } | undefined): string | undefined {
  const type = unlessOther(read);
  return type && `${type.apiVersion}/${type.kind}`;
}

export function* analyze(root: Bucket): Output {
  // A protobuf value names its type in its envelope. Only the latest versions of other values have to be decoded.
  const keys = yield* keysAt(root, 0, (value) => typeName(() => protobufType(value)));
  const typeOf = (key: Key): string | undefined => key.type ?? typeName(() => objectIn(valueOf(root, key)));
  const counts = new Map<string, number>();
  let [allBytes, currentBytes] = [0, 0];
  for (const key of keys) {
    const type = typeOf(key);
    if (type !== undefined) counts.set(type, (counts.get(type) ?? 0) + 1);
    allBytes += key.id.length * key.versions + key.bytesOfAll;
    currentBytes += key.id.length + key.bytes;
    yield;
  }
  yield `Total kubernetes objects: ${keys.length}\n`;
  yield `Total (all revisions) storage used by kubernetes objects: ${allBytes}\n`;
  yield `Current (latest revision) storage used by kubernetes objects: ${currentBytes}\n`;
  yield "\nMost common kubernetes types:\n";
  for (const [type, count] of [...counts].sort((one, other) => other[1] - one[1]).slice(0, TOP))
    yield `\t${count}\t${type}\n`;
  yield "\nLargest objects (byte size sum of all revisions):\n";
  const largest = yield* sortedInSteps(keys, (one, other) => other.bytesOfAll - one.bytesOfAll);
  for (const key of largest.slice(0, TOP)) yield `\t${key.bytesOfAll}\t${nameOf(key)} (${typeOf(key) ?? "/"})\n`;
}

export function* checksum(root: Bucket, flags: FlagSet): Output {
  const compacted = compactedAt(root);
  const until = revisionOf(root, flags);
  let sum = crc32c(Buffer.from("key"));
  let last = compacted;
  for (const key of yield* keysAt(root, until)) {
    sum = crc32c(valueOf(root, key), crc32c(bytesOf(key.id), sum));
    last = Math.max(last, mainOf(bytesOf(key.revision)));
    yield;
  }
  yield `checksum: ${sum}\ncompact-revision: ${compacted}\nrevision: ${last}\n`;
}
