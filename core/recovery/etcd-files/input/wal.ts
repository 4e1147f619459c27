/** Counts the writes that a data directory has in its write-ahead log (WAL), but not yet in its database. */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import type { DiskFile } from "../../../base/platform/disk.ts";
import { goError } from "../../../base/platform/errno-text.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { yieldIfDue } from "../../../base/platform/time-slice.ts";
import type { TxnRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { Entry, EntryType, HardState } from "../../../base/proto/gen/raftpb.ts";
import { RecordDecoder } from "../../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../../etcd/wal/record.ts";
import { parseSegmentName, selectSegments } from "../../../etcd/wal/segment-name.ts";
import { WalError } from "../../../etcd/wal/wal-error.ts";
import type { Task } from "../task.ts";

/** The requests that change keys, leases, users or roles. A member's own bookkeeping is not counted. */
const WRITE = /^(put|deleteRange|lease(Grant|Revoke)|auth(Enable|Disable|(User|Role)(Add|Delete|Change|Grant|Revoke)))/;

export interface WalWrites {
  readonly writes: number;
  /** "" if the whole WAL could be read */
  readonly problem: string;
}

/** The paths of a WAL's segments, by their names. */
type Segments = ReadonlyMap<string, string>;

/** @returns undefined if there is no WAL */
export async function writesInDirectory(
  directory: string,
  appliedIndex: number,
  task: Task,
): Promise<WalWrites | undefined> {
  let names: string[];
  try {
    names = await readdir(directory);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT" ? undefined : { writes: 0, problem: goError(error) };
  }
  const segments = new Map<string, string>();
  let irregular: string | undefined;
  for (const name of names.filter((one) => parseSegmentName(one) !== undefined)) {
    const path = join(directory, name);
    // Opening a FIFO would block. Any other error is reported when the file is opened.
    if ((await stat(path).catch(() => undefined))?.isFile() === false) irregular ??= name;
    else segments.set(name, path);
  }
  const result = await writesInSegments(segments, appliedIndex, task);
  return irregular === undefined
    ? result
    : { writes: result?.writes ?? 0, problem: `${irregular} is not a regular file` };
}

/** Takes no lock, so a running member is not disturbed. @returns undefined if there is no segment */
export async function writesInSegments(
  segments: Segments,
  appliedIndex: number,
  { signal }: Task,
): Promise<WalWrites | undefined> {
  if (segments.size === 0) return undefined;
  const names = [...segments.keys()].sort();
  const firstIndex = parseSegmentName(names[0]!)!.index;
  let problem = firstIndex > appliedIndex + 1 ? `entries ${appliedIndex + 1} to ${firstIndex - 1} are missing` : "";
  const files: DiskFile[] = [];
  let committed = 0;
  /** The indexes of the writes that a new leader may still replace. */
  let uncommitted: number[] = [];
  try {
    for (const { name } of selectSegments(names, "", Math.max(appliedIndex, firstIndex)))
      files.push(await nodeDisk.open(segments.get(name)!, "read"));
    const decoder = new RecordDecoder(files);
    for (let record = decoder.next(); record !== undefined; record = decoder.next()) {
      await yieldIfDue();
      signal?.throwIfAborted();
      if (record.data === undefined) continue;
      if (record.type === recordTypes.entry) {
        const entry = Entry.decode(record.data);
        while ((uncommitted.at(-1) ?? -1) >= entry.index) uncommitted.pop();
        if (entry.index > appliedIndex && isWrite(entry)) uncommitted.push(entry.index);
      } else if (record.type === recordTypes.state) {
        const { commit } = HardState.decode(record.data);
        const later = uncommitted.filter((index) => index > commit);
        committed += uncommitted.length - later.length;
        uncommitted = later;
      }
    }
  } catch (error) {
    signal?.throwIfAborted();
    // A torn last record was never acknowledged, and etcd drops it too.
    if (!(error instanceof WalError && error.code === "wal.torn" && error.path === files.at(-1)?.path))
      problem ||= describe(error, segments);
  } finally {
    await Promise.all(files.map((file) => file.close()));
  }
  return { writes: committed + uncommitted.length, problem };
}

function describe(error: unknown, segments: Segments): string {
  if (!(error instanceof WalError)) return goError(error);
  if (error.code === "wal.sequence") return `the segment before ${error.found} is missing`;
  const name = [...segments].find(([, path]) => path === error.path)?.[0];
  return `${name} is corrupt at offset ${error.offset}`;
}

function isWrite({ type, data }: Entry): boolean {
  if (type !== EntryType.EntryNormal || data === undefined) return false;
  let request: InternalRaftRequest;
  try {
    request = InternalRaftRequest.decode(data);
  } catch {
    // A v2 request, with which members up to 3.5 publish their attributes.
    return false;
  }
  if (request.txn !== undefined) return canWrite(request.txn);
  return Object.entries(request).some(([field, value]) => value !== undefined && WRITE.test(field));
}

function canWrite({ success, failure }: TxnRequest): boolean {
  return [...success, ...failure].some(({ requestRange, requestTxn }) =>
    requestTxn === undefined ? requestRange === undefined : canWrite(requestTxn),
  );
}
