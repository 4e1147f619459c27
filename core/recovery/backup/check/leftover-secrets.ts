/**
 * Finds the unencrypted Secrets that no record of the database leads to. Free pages keep compacted values, and a WAL
 * keeps every write. Anyone can search these bytes, so they are searched as bytes, even if they are damaged.
 */
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { checkpoint, encodingOf, isEncrypted, isSystemError, type Task } from "../../etcd-files/index.ts";
import { MIB } from "../../findings/index.ts";
import type { Backup } from "../backup.ts";

const DIRECTORY = "/secrets/";
/** Enough for a key, the fields after it, and the beginning of its value. */
const RECORD_BYTES = 1024;
const VARINT = String.raw`[\x80-\xff]{0,9}[\x00-\x7f]`;
/** The rest of the key, and what precedes the value: in a PutRequest, or in a KeyValue with its revisions and version. */
const UP_TO_VALUE = new RegExp(
  String.raw`^([a-z0-9-]+/[a-z0-9.-]+)(?:\x12|\x10${VARINT}\x18${VARINT}\x20${VARINT}\x2a)${VARINT}`,
);

/** Each list has names such as `shop/db-password`, and is sorted. */
export interface LeftoverSecrets {
  /** in a record or in a free page */
  readonly inDatabase: readonly string[];
  /** in the WAL, or in a database that the member has received from the leader */
  readonly inWal: readonly string[];
  /** false if a file could not be read */
  readonly isComplete: boolean;
}

export async function findLeftoverSecrets({ input, summary }: Backup, task: Task): Promise<LeftoverSecrets> {
  const { segments = [], brokenSegments = [], snapshots = [] } = input.member ?? {};
  let isComplete = input.file.kind !== "data-directory" || input.member !== undefined;
  const search = async (paths: readonly string[]): Promise<string[]> => {
    const names = new Set<string>();
    for (const path of paths)
      await searchFile(path, summary.prefixes, names, task).catch((error: unknown) => {
        if (!isSystemError(error)) throw error;
        isComplete = false;
      });
    return [...names].sort();
  };
  const inDatabase = await search([input.databasePath]);
  const inWal = await search([...segments, ...brokenSegments, ...snapshots].map(([, path]) => path));
  return { inDatabase, inWal, isComplete };
}

async function searchFile(path: string, prefixes: readonly string[], names: Set<string>, task: Task): Promise<void> {
  const chunk = Buffer.allocUnsafe(MIB + RECORD_BYTES);
  const fd = openSync(path, "r");
  try {
    const { size } = fstatSync(fd);
    for (let start = 0; start < size; start += MIB) {
      await checkpoint(task, "reading", start, size);
      const data = chunk.subarray(0, readSync(fd, chunk, 0, chunk.length, start));
      for (const prefix of prefixes) addNames(data, Buffer.from(prefix + DIRECTORY), names);
    }
  } finally {
    closeSync(fd);
  }
}

/** The chunks overlap, so a key that begins after the first MiB is left to the next chunk. */
function addNames(data: Buffer, keyStart: Buffer, names: Set<string>): void {
  for (let at = data.indexOf(keyStart); at >= 0 && at < MIB; at = data.indexOf(keyStart, at + 1)) {
    const rest = data.subarray(at + keyStart.length, at + RECORD_BYTES);
    const match = UP_TO_VALUE.exec(rest.toString("latin1"));
    const encoding = match === null ? "other" : encodingOf(rest, match[0].length);
    if (encoding !== "other" && !isEncrypted({ encoding })) names.add(match![1]!);
  }
}
