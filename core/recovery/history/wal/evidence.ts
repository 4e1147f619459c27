/** What the database and the WAL show about the revisions of the WAL's entries. */
import { crc32 } from "node:zlib";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { expectedRevision, operationsOf } from "../../data-directory/index.ts";
import { type BackupDatabase, encodingOf, isKubernetesEncoding, keyText } from "../../etcd-files/index.ts";

/** A map with an element for each revision would take several times the memory of these pages. */
const PAGE_REVISIONS = 256;

/** The revisions that the transactions on one key expect, in the order of the WAL. */
interface Expectations {
  readonly key: string;
  readonly indexes: number[];
  readonly revisions: number[];
  /** Every put on it expects a revision, so each of its revisions but the last is expected by the next put. */
  isChain: boolean;
  /** the database's records of the key, by the checksums of their values; read at the first put */
  records: ReadonlyMap<number, Match> | undefined;
}

/** A record of the database, and the entry that has its key and value. */
interface Match {
  readonly key: string;
  readonly revision: number;
  isUnique: boolean;
  entry?: { readonly index: number; readonly term: number };
}

const NO_RECORDS: ReadonlyMap<number, Match> = new Map();

export interface Expectation {
  readonly key: string;
  readonly revision: number | "absent";
  readonly isPut: boolean;
}

export class Evidence {
  /** the bytes of the keys that `keyText` has escaped */
  readonly escapedKeys = new Map<string, Buffer>();
  private readonly byKey = new Map<string, Expectations>();
  private readonly writtenKeys = new Map<number, (string | undefined)[]>();
  private readonly byIndex = new Map<number, Match>();
  /** the keys of puts with ignore_value, whose records have the value of an earlier entry */
  private readonly keepingValue = new Set<string>();
  /** A transaction names its key several times in a row. */
  private lastKey: { readonly bytes: Buffer; readonly known: Expectations } | undefined;

  /**
   * @param firstRevision older records of the database cannot be in the WAL
   * @param compactRevision what an unfinished compaction has yet to remove is not read, because that can be most records
   */
  constructor(
    private readonly database: BackupDatabase,
    private readonly firstRevision: number,
    private readonly compactRevision = 0,
  ) {}

  /** Call it for every entry that was written. One that a new leader replaced still shows what its client had read. */
  add({ index, term }: Entry, request: InternalRaftRequest): void {
    const { puts, deletes } = operationsOf(request);
    for (const { key } of deletes) this.addKey(key);
    for (const { key } of puts) this.addKey(key);
    const expected = this.expectationOf(request);
    for (const put of puts) {
      const known = this.addKey(put.key);
      known.isChain &&= expected !== undefined;
      if (put.ignoreValue) this.keepingValue.add(known.key);
      const records = (known.records ??= this.recordsOf(known.key));
      const match = put.ignoreValue || records.size === 0 ? undefined : records.get(crc32(put.value));
      if (match === undefined) continue;
      match.isUnique &&= match.entry === undefined;
      match.entry = { index, term };
      this.byIndex.set(index, match);
    }
    if (expected === undefined || expected.revision === "absent") return;
    const { indexes, revisions } = this.byKey.get(expected.key)!;
    indexes.push(index);
    revisions.push(expected.revision);
    const page = Math.floor(expected.revision / PAGE_REVISIONS);
    if (!this.writtenKeys.has(page)) this.writtenKeys.set(page, []);
    this.writtenKeys.get(page)![expected.revision % PAGE_REVISIONS] = expected.key;
  }

  /** Every key that a request names. */
  get keys(): Iterable<string> {
    return this.byKey.keys();
  }

  /** As `keyText`, but always the same string, because a WAL repeats a few keys very often. */
  keyOf(bytes: Buffer): string {
    if (this.lastKey?.bytes.equals(bytes) === true) return this.lastKey.known.key;
    const text = keyText(bytes);
    const known = this.byKey.get(text);
    if (known !== undefined) this.lastKey = { bytes, known };
    return known?.key ?? text;
  }

  /** For a transaction as Kubernetes sends it, which writes one key if that still has the revision that was read. */
  expectationOf(request: InternalRaftRequest): Expectation | undefined {
    const expected = expectedRevision(request);
    if (expected === undefined) return undefined;
    const { success, failure } = request.txn!;
    if (success.length !== 1 || failure.some(({ requestRange }) => requestRange === undefined)) return undefined;
    const { requestPut, requestDeleteRange } = success[0]!;
    if ((requestPut ?? requestDeleteRange)?.key.equals(expected.key) !== true) return undefined;
    return { key: this.keyOf(expected.key), revision: expected.revision || "absent", isPut: requestPut !== undefined };
  }

  /** The key that a transaction shows to have been put at this revision. */
  keyWrittenAt(revision: number): string | undefined {
    return this.writtenKeys.get(Math.floor(revision / PAGE_REVISIONS))?.[revision % PAGE_REVISIONS];
  }

  /** Whether the WAL's puts on a key are all as Kubernetes sends them. */
  isChain(key: string): boolean {
    return this.byKey.get(key)?.isChain === true;
  }

  /**
   * As `revisionOf`, but only where the record cannot be from before the WAL. A client that creates a key unless it exists
   * may well repeat the value, whereas each value of Kubernetes has a UID and a time.
   */
  anchorOf(entry: Entry, request: InternalRaftRequest): number | undefined {
    const {
      puts: [first],
      compares,
    } = operationsOf(request);
    const encoding = first === undefined ? "" : encodingOf(first.value);
    const isOfKubernetes = this.expectationOf(request) !== undefined && isKubernetesEncoding(encoding);
    return compares.length === 0 || isOfKubernetes ? this.revisionOf(entry) : undefined;
  }

  /** The revision of the only record that has a value of this entry, if no other entry has that value. */
  revisionOf({ index, term }: Entry): number | undefined {
    const match = this.byIndex.get(index);
    if (match?.isUnique !== true || this.keepingValue.has(match.key)) return undefined;
    return match.entry!.term === term ? match.revision : undefined;
  }

  /**
   * What the transactions from an entry on expect of a key.
   * @returns `last`: the highest such revision up to `revision`; `next`: the first one above it.
   */
  expectedAround(key: string, revision: number, fromIndex: number): Record<"last" | "next", number | undefined> {
    const { indexes, revisions } = this.byKey.get(key) ?? { indexes: [], revisions: [] };
    let [at, end] = [0, indexes.length];
    while (at < end) {
      const middle = (at + end) >> 1;
      if (indexes[middle]! < fromIndex) at = middle + 1;
      else end = middle;
    }
    let last: number | undefined;
    for (; at < revisions.length && revisions[at]! <= revision; at++) last = Math.max(last ?? 0, revisions[at]!);
    return { last, next: revisions[at] };
  }

  private addKey(bytes: Buffer): Expectations {
    const key = this.keyOf(bytes);
    let known = this.byKey.get(key);
    if (known !== undefined) return known;
    this.byKey.set(key, (known = { key, indexes: [], revisions: [], isChain: true, records: undefined }));
    if (key.includes("\\x")) this.escapedKeys.set(key, Buffer.from(bytes));
    return known;
  }

  private recordsOf(key: string): ReadonlyMap<number, Match> {
    let matches: Map<number, Match> | undefined;
    for (const record of this.database.records.history(key)) {
      if (record.revision < this.firstRevision) break;
      if (!record.deleted) {
        const id = crc32(this.database.value(record));
        matches ??= new Map();
        matches.set(id, { key, revision: record.revision, isUnique: !matches.has(id) });
      }
      if (record.revision <= this.compactRevision) break;
    }
    return matches ?? NO_RECORDS;
  }
}
