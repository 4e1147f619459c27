/** Finds keys that were deleted and compacted, but whose last value is still in the WAL or in a free page. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { plural } from "../../../base/text/numbers.ts";
import {
  expectedRevision,
  type KeySpan,
  operationsOf,
  requestOf,
  scanWal,
  spans,
  WalReader,
} from "../../data-directory/index.ts";
import {
  type BackupDatabase,
  type BackupSource,
  checkpoint,
  encodingOf,
  keyText,
  PageFile,
  type Task,
} from "../../etcd-files/index.ts";
import { allLeaves } from "../database/loose-pages.ts";
import { validRecords } from "../database/slices.ts";
import { ClusterLog } from "../log/cluster-log.ts";

/** The values are kept in memory, because a running member reuses free pages. */
const BYTES_MAX = 256 * 1024 * 1024;

/** Adds each to the history, as deleted at the revision of the last compaction. */
export async function withCompactedKeys(source: BackupSource, task: Task): Promise<BackupSource> {
  const { database, input } = source;
  const { compactRevision } = database.metadata;
  if (compactRevision === 0) return source;
  const search = new Search(database, task);
  if (input.member!.database !== undefined) await search.inPages(input.member!.database);
  await search.inWal(input.member!.segments);
  if (search.found.size === 0) return source;
  const warning =
    `Found ${plural(search.found.size, "deleted key")} outside the history, in the WAL and in free pages` +
    `${search.isFull ? ", and stopped at 256 MiB" : ""}. They are shown as deleted at revision ${compactRevision}, the last ` +
    "compaction, but may have been deleted long before it, and the value found may not be the last.";
  return { input, database: withDeleted(database, search.found), warnings: [...source.warnings, warning] };
}

class Search {
  /** A `modRevision` of 0 is not known. */
  readonly found = new Map<string, KeyValue>();
  /** puts of the WAL whose key has not been deleted yet; without a deletion, the put was refused */
  private readonly pending = new Map<string, KeyValue>();
  /** by key, the revision that its last put expected */
  private readonly expected = new Map<string, number>();
  private bytes = 0;
  isFull = false;

  constructor(
    private readonly database: BackupDatabase,
    private readonly task: Task,
  ) {}

  async inPages(path: string): Promise<void> {
    const { compactRevision } = this.database.metadata;
    const file = new PageFile(path);
    try {
      for await (const page of allLeaves(file, this.task))
        for (const { pair, revision, deleted } of validRecords(page, file.pageSize)) {
          if (deleted || revision >= compactRevision || pair.key.length === 0) continue;
          const key = keyText(pair.key);
          if (revision > (this.found.get(key)?.modRevision ?? 0) && this.isGone(key)) this.keep(this.found, key, pair);
        }
    } finally {
      file.close();
    }
  }

  async inWal(segments: ReadonlyMap<string, string>): Promise<void> {
    const wal = new WalReader(await scanWal(segments, this.task));
    const last = this.database.metadata.appliedIndex;
    try {
      for (const entry of new ClusterLog([wal], []).entries(1, last)) {
        await checkpoint(this.task, "decoding", entry.index, last);
        const request = requestOf(entry);
        if (request !== undefined) this.follow(request);
      }
    } finally {
      wal.close();
    }
    // These were deleted with their leases.
    for (const [key, { lease }] of this.pending) if (lease !== 0n) this.noteDeletion(key, 0);
  }

  private follow(request: InternalRaftRequest): void {
    const { puts, deletes } = operationsOf(request);
    const expected = expectedRevision(request)?.revision;
    for (const put of puts) {
      const key = keyText(put.key);
      // A transaction that expects no newer revision than the one before it has failed.
      if (put.ignoreValue || !this.isGone(key) || (expected ?? Infinity) <= (this.expected.get(key) ?? -1)) continue;
      if (expected !== undefined) this.expected.set(key, expected);
      this.keep(this.pending, key, KeyValue.create({ key: put.key, value: put.value, lease: put.lease }));
    }
    for (const deletion of deletes) for (const key of this.pendingIn(deletion)) this.noteDeletion(key, expected ?? 0);
  }

  private pendingIn(span: KeySpan): string[] {
    if (span.rangeEnd.length === 0) return [keyText(span.key)];
    return [...this.pending].flatMap(([key, pair]) => (spans(span, pair.key) ? key : []));
  }

  private noteDeletion(key: string, modRevision: number): void {
    const pair = this.pending.get(key);
    if (pair === undefined) return;
    this.pending.delete(key);
    this.expected.delete(key);
    this.bytes -= pair.value.length;
    // A record also has the revisions.
    if (this.found.get(key)?.value.equals(pair.value) !== true) this.keep(this.found, key, { ...pair, modRevision });
  }

  /** Whether the history has no value of it. */
  private isGone(key: string): boolean {
    for (const { deleted } of this.database.records.history(key)) if (!deleted) return false;
    return true;
  }

  private keep(pairs: Map<string, KeyValue>, key: string, pair: KeyValue): void {
    const bytes = this.bytes + pair.value.length - (pairs.get(key)?.value.length ?? 0);
    if (bytes > BYTES_MAX) this.isFull = true;
    else {
      this.bytes = bytes;
      pairs.set(key, { ...pair, key: Buffer.from(pair.key), value: Buffer.from(pair.value) });
    }
  }
}

/** The history then begins one revision earlier, where these keys still exist. */
function withDeleted(database: BackupDatabase, found: ReadonlyMap<string, KeyValue>): BackupDatabase {
  const { records, metadata } = database;
  const before = metadata.compactRevision - 1;
  const escapedKeys = new Map(database.escapedKeys);
  for (const [key, { key: bytes, value, modRevision, createRevision, version, lease }] of found) {
    const revision = Math.min(modRevision || before, before);
    const stored = {
      valueOffset: 0,
      valueBytes: value.length,
      storedBytes: 0,
      encoding: encodingOf(value),
    };
    const record = { ...stored, key, revision, createRevision, version, deleted: false, leased: lease !== 0n };
    if (records.at(key) === undefined)
      records.add({ ...record, revision: before + 1, deleted: true, valueBytes: 0 }, 0);
    records.add(record, 0);
    if (key.includes("\\x")) escapedKeys.set(key, bytes);
  }
  records.link(false);
  return {
    ...database,
    escapedKeys,
    metadata: { ...metadata, compactRevision: before },
    // The history has no other value of a key that was found.
    value: (record) => (record.deleted ? undefined : found.get(record.key)?.value) ?? database.value(record),
  };
}
