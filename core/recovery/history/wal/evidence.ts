/** What the database and the WAL show about the revisions of the WAL's entries. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { expectedRevision, fingerprint, operationsOf } from "../../data-directory/index.ts";
import {
  type BackupDatabase,
  checkpoint,
  encodingOf,
  isEncrypted,
  keyText,
  type Task,
} from "../../etcd-files/index.ts";

/** The revisions that the transactions on one key expect, in the order of the WAL. */
interface Expectations {
  readonly key: string;
  readonly indexes: number[];
  readonly revisions: number[];
  /** Every put on it expects a revision, so each of its revisions but the last is expected by the next put. */
  isChain: boolean;
}

/** A record of the database, and the entry that has its key and value. */
interface Match {
  readonly key: string;
  readonly revision: number;
  isUnique: boolean;
  entry?: { readonly index: number; readonly term: number };
}

export interface Expectation {
  readonly key: string;
  /** 0: the key must not exist */
  readonly revision: number;
  readonly isPut: boolean;
}

export class Evidence {
  /** the bytes of the keys that `keyText` has escaped */
  readonly escapedKeys = new Map<string, Buffer>();
  private readonly byKey = new Map<string, Expectations>();
  private readonly writtenKeys = new Map<number, string>();
  private readonly byFingerprint = new Map<number, Match>();
  private readonly byIndex = new Map<number, Match>();
  /** the keys of puts with ignore_value, whose records have the value of an earlier entry */
  private readonly keepingValue = new Set<string>();

  /** @param entries how many the WAL has up to the database's index; older records cannot be in it */
  static async of(database: BackupDatabase, entries: number, task: Task): Promise<Evidence> {
    const evidence = new Evidence();
    const first = database.revision - entries;
    for (const record of database.records.between(first, Infinity)) {
      if (record.deleted) continue;
      const key = database.escapedKeys.get(record.key) ?? Buffer.from(record.key);
      const id = fingerprint({ key, value: database.value(record) });
      evidence.byFingerprint.set(id, {
        key: record.key,
        revision: record.revision,
        isUnique: !evidence.byFingerprint.has(id),
      });
      const pause = checkpoint(task, "reading", record.revision - first, entries);
      if (pause !== undefined) await pause;
    }
    return evidence;
  }

  /** Call it for every entry that was written. One that a new leader replaced still shows what its client had read. */
  add({ index, term }: Entry, request: InternalRaftRequest): void {
    const { puts, deletes } = operationsOf(request);
    for (const { key } of deletes) this.addKey(key);
    const known = puts.map(({ key }) => this.addKey(key));
    const expected = this.expectationOf(request);
    for (const [at, put] of puts.entries()) {
      known[at]!.isChain &&= expected !== undefined;
      if (put.ignoreValue) this.keepingValue.add(this.keyOf(put.key));
      const match = put.ignoreValue ? undefined : this.byFingerprint.get(fingerprint(put));
      if (match === undefined) continue;
      match.isUnique &&= match.entry === undefined;
      match.entry = { index, term };
      this.byIndex.set(index, match);
    }
    if (expected === undefined || expected.revision === 0) return;
    const { indexes, revisions } = this.byKey.get(expected.key)!;
    indexes.push(index);
    revisions.push(expected.revision);
    this.writtenKeys.set(expected.revision, expected.key);
  }

  /** Every key that a request names. */
  get keys(): Iterable<string> {
    return this.byKey.keys();
  }

  /** As `keyText`, but always the same string, because a WAL repeats a few keys very often. */
  keyOf(bytes: Buffer): string {
    const text = keyText(bytes);
    return this.byKey.get(text)?.key ?? text;
  }

  /** For a transaction as Kubernetes sends it, which writes one key if that still has the revision that was read. */
  expectationOf(request: InternalRaftRequest): Expectation | undefined {
    const expected = expectedRevision(request);
    if (expected === undefined) return undefined;
    const { success, failure } = request.txn!;
    if (success.length !== 1 || failure.some(({ requestRange }) => requestRange === undefined)) return undefined;
    const { requestPut, requestDeleteRange } = success[0]!;
    if ((requestPut ?? requestDeleteRange)?.key.equals(expected.key) !== true) return undefined;
    return { key: this.keyOf(expected.key), revision: expected.revision, isPut: requestPut !== undefined };
  }

  /** The key that a transaction shows to have been put at this revision. */
  keyWrittenAt(revision: number): string | undefined {
    return this.writtenKeys.get(revision);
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
    const isOfKubernetes =
      this.expectationOf(request) !== undefined && (encoding === "protobuf" || isEncrypted({ encoding }));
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
   * @returns `last`: the highest such revision up to `revision`; `next`: the first one above it. Each is 0 if there is none.
   */
  expectedAround(key: string, revision: number, fromIndex: number): { last: number; next: number } {
    const { indexes, revisions } = this.byKey.get(key) ?? { indexes: [], revisions: [] };
    let [at, end] = [0, indexes.length];
    while (at < end) {
      const middle = (at + end) >> 1;
      if (indexes[middle]! < fromIndex) at = middle + 1;
      else end = middle;
    }
    let last = 0;
    for (; at < revisions.length && revisions[at]! <= revision; at++) last = Math.max(last, revisions[at]!);
    return { last, next: revisions[at] ?? 0 };
  }

  private addKey(bytes: Buffer): Expectations {
    const key = keyText(bytes);
    let known = this.byKey.get(key);
    if (known === undefined) this.byKey.set(key, (known = { key, indexes: [], revisions: [], isChain: true }));
    if (key.includes("\\x")) this.escapedKeys.set(key, Buffer.from(bytes));
    return known;
  }
}
