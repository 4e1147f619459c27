/** Reads the end of a member's write-ahead log (WAL). It takes no lock, so the member may be running. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import type { DiskFile } from "../../base/platform/disk.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import { Entry } from "../../base/proto/gen/raftpb.ts";
import { Metadata } from "../../base/proto/gen/v2pb.ts";
import { Snapshot } from "../../base/proto/gen/walpb.ts";
import { RecordDecoder } from "../../etcd/wal/record-decoder.ts";
import { recordTypes } from "../../etcd/wal/record.ts";
import { segmentsOf, selectSegments } from "../../etcd/wal/segment-name.ts";
import { WalError } from "../../etcd/wal/wal-error.ts";

export interface MemberLog {
  readonly memberId: bigint;
  readonly clusterId: bigint;
  /** the position of the last entry, or of a later snapshot */
  readonly last: { readonly term: number; readonly index: number };
  /** those after `applied` */
  readonly entries: readonly Entry[];
}

/** @param applied the index of the last entry in the database; Infinity reads only the position @throws WalError */
export async function readMemberLog(directory: string, applied: number): Promise<MemberLog> {
  const names = await readdir(directory);
  const segments = segmentsOf(names, directory);
  // The newest segment has no entry right after it was created.
  const from = Math.min(applied, (segments.at(-2) ?? segments[0]!).index);
  const files: DiskFile[] = [];
  const entries: Entry[] = [];
  let metadata = Metadata.create();
  let last = { term: 0, index: 0 };
  try {
    for (const { name } of selectSegments(names, directory, from))
      files.push(await nodeDisk.open(join(directory, name), "read"));
    const decoder = new RecordDecoder(files);
    for (let record = decoder.next(); record !== undefined; record = decoder.next()) {
      await yieldIfDue();
      const { type, data } = record;
      if (data === undefined) continue;
      if (type === recordTypes.metadata) metadata = Metadata.decode(data);
      else if (type === recordTypes.snapshot) {
        const { term, index } = Snapshot.decode(data);
        if (index > last.index) last = { term, index };
      } else if (type === recordTypes.entry) {
        const entry = Entry.decode(Buffer.from(data));
        // A new leader replaces uncommitted entries.
        while ((entries.at(-1)?.index ?? -1) >= entry.index) entries.pop();
        if (entry.index > applied) entries.push(entry);
        last = { term: entry.term, index: entry.index };
      }
    }
  } catch (error) {
    // A torn last record was never acknowledged, and etcd drops it too.
    if (!(error instanceof WalError && error.code === "wal.torn" && error.path === files.at(-1)?.path)) throw error;
  } finally {
    await Promise.all(files.map((file) => file.close()));
  }
  return { memberId: metadata.nodeID, clusterId: metadata.clusterID, last, entries };
}
