/** What is known about each key and lease at one entry of the WAL. */
import type { KeySpan } from "../../data-directory/index.ts";
import { keyBytes, keyRange, keyString } from "../../../etcd/mvcc/key-range.ts";
import type { BackupDatabase, StoredRecord } from "../../etcd-files/index.ts";
import type { Evidence } from "./evidence.ts";

/** The value of a put in the WAL. */
export interface LoggedValue {
  readonly index: number;
  /** in the entry's data */
  readonly start: number;
  readonly bytes: number;
  readonly encoding: string;
}

export interface StoredValue {
  readonly database: BackupDatabase;
  readonly record: StoredRecord;
}

/** A key that exists. What is not known is undefined. */
export interface Version {
  /** A write before the first anchor gets it later. */
  revision: number | undefined;
  /** the version that created the key, whose revision may become known later */
  creation: { readonly revision: number | undefined } | undefined;
  readonly version: number | undefined;
  readonly lease: bigint | undefined;
  readonly value: LoggedValue | StoredValue | undefined;
}

/** A key of which it is known only that it exists. */
export const SOME_VERSION: Readonly<Version> = {
  revision: undefined,
  creation: undefined,
  version: undefined,
  lease: undefined,
  value: undefined,
};

export type KeyState = Version | "absent" | "unknown";

export interface LeaseState {
  readonly keys: Set<string>;
  /** No other key is attached to it. */
  readonly isComplete: boolean;
}

export class KeyStates {
  /** Set if it has every key that the WAL has not written since. "empty": the WAL begins with the cluster. */
  private base: BackupDatabase | "empty" | undefined;
  private readonly keys = new Map<string, KeyState>();
  private readonly leases = new Map<bigint, LeaseState | "revoked">();
  /** ranges that were deleted, so that they have no key that the inputs do not name */
  private readonly emptied = new Set<string>();
  private sorted: { readonly key: string; readonly bytes: string }[] | undefined;
  private journal: (() => void)[] | undefined;
  /** the entry that is applied next, and the revision before it if that is known */
  position: { readonly index: number; readonly revision: number | undefined } = { index: 0, revision: undefined };

  /** @param later one of the inputs, which has every key at its compacted revision and since */
  constructor(
    private readonly inputs: readonly BackupDatabase[],
    private readonly later: BackupDatabase | undefined,
    private readonly evidence: Evidence,
  ) {}

  get isComplete(): boolean {
    return this.base !== undefined;
  }

  /** Forgets everything, and continues from a whole state if one is given. */
  reset(base?: BackupDatabase | "empty"): void {
    this.base = base;
    this.journal = undefined;
    for (const known of [this.keys, this.leases, this.emptied]) known.clear();
    if (typeof base !== "object") return;
    for (const key of base.leaseKeys) if (key.length === 8) this.grant(keyBytes(key).readBigInt64BE());
    for (const record of base.records.latest())
      if (record.leased && !record.deleted) this.attach(base.lease(record), record.key);
  }

  get(key: string): KeyState {
    const known = this.keys.get(key);
    if (known !== undefined) return known;
    if (this.base !== undefined)
      return this.base === "empty" ? "absent" : stateOf(this.base, this.base.records.at(key));
    const { index, revision } = this.position;
    if (revision === undefined) return "unknown";
    if (this.later !== undefined) {
      const { compactRevision } = this.later.metadata;
      const record = this.later.records.at(key, Math.max(revision, compactRevision));
      if (revision >= compactRevision || (record !== undefined && record.revision <= revision))
        return stateOf(this.later, record);
    }
    // A client that expects a revision has read it, and whoever replaced that revision has expected it too.
    const { last } = this.evidence.expectedAround(key, revision, index);
    return last === undefined ? "unknown" : { ...SOME_VERSION, revision: last };
  }

  set(key: string, state: KeyState): void {
    const before = this.get(key);
    const oldLease = typeof before === "object" ? (before.lease ?? 0n) : 0n;
    const attached = oldLease === 0n ? undefined : this.leases.get(oldLease);
    if (typeof attached === "object" && attached.keys.delete(key)) this.journal?.push(() => attached.keys.add(key));
    if (state === "unknown") this.doubtLease(oldLease);
    else if (state !== "absent" && state.lease !== undefined) this.attach(state.lease, key);
    this.replace(this.keys, key, state === "unknown" ? undefined : state);
  }

  /** @returns undefined if it may or may not exist */
  lease(id: bigint): LeaseState | "revoked" | undefined {
    return this.leases.get(id) ?? (this.isComplete ? "revoked" : undefined);
  }

  grant(id: bigint): void {
    if (typeof this.leases.get(id) !== "object")
      this.replace(this.leases, id, { keys: new Set<string>(), isComplete: true });
  }

  revoke(id: bigint): void {
    this.replace(this.leases, id, "revoked");
  }

  /** A key whose state is not known may be attached to it. */
  doubtLease(id: bigint): void {
    const lease = this.leases.get(id);
    if (typeof lease === "object") this.replace(this.leases, id, { ...lease, isComplete: false });
  }

  forgetLease(id: bigint): void {
    // With a whole state, a lease that is not listed does not exist.
    if (!this.isComplete) this.replace(this.leases, id, undefined);
  }

  keyOf(bytes: Buffer): string {
    return this.evidence.keyOf(bytes);
  }

  /** The keys in a range that any input names, in byte order. */
  keysIn({ key, rangeEnd }: KeySpan): string[] {
    if (rangeEnd.length === 0) return [this.keyOf(key)];
    const { low, high } = keyRange(key, rangeEnd);
    const sorted = (this.sorted ??= this.sortKeys());
    const positionOf = (bytes: string): number => {
      let [at, end] = [0, sorted.length];
      while (at < end) {
        const middle = (at + end) >> 1;
        if (sorted[middle]!.bytes < bytes) at = middle + 1;
        else end = middle;
      }
      return at;
    };
    return sorted.slice(positionOf(low), high === undefined ? undefined : positionOf(high)).map((one) => one.key);
  }

  /** Whether the range may have keys that no input names. */
  mayHaveUnnamed(span: KeySpan): boolean {
    return span.rangeEnd.length > 0 && !this.isComplete && !this.emptied.has(idOf(span));
  }

  noteEmptied(span: KeySpan): void {
    if (!this.mayHaveUnnamed(span)) return;
    const id = idOf(span);
    this.emptied.add(id);
    this.journal?.push(() => this.emptied.delete(id));
  }

  /** From here on, `rollBack` can undo the changes. */
  begin(): void {
    this.journal = [];
  }

  rollBack(): void {
    for (const undo of this.journal!.splice(0).reverse()) undo();
  }

  commit(): void {
    this.journal = undefined;
  }

  private attach(id: bigint, key: string): void {
    if (id === 0n) return;
    if (typeof this.leases.get(id) !== "object")
      this.replace(this.leases, id, { keys: new Set<string>(), isComplete: this.isComplete });
    const { keys } = this.leases.get(id) as LeaseState;
    keys.add(key);
    this.journal?.push(() => keys.delete(key));
  }

  private replace<K, V>(map: Map<K, V>, key: K, value: V | undefined): void {
    if (this.journal !== undefined) {
      const before = map.get(key);
      this.journal.push(() => store(map, key, before));
    }
    store(map, key, value);
  }

  private sortKeys(): NonNullable<KeyStates["sorted"]> {
    const keys = new Set([...this.evidence.keys, ...this.inputs.flatMap(({ records }) => records.keys)]);
    const escaped = new Map([this.evidence, ...this.inputs].flatMap(({ escapedKeys }) => [...escapedKeys]));
    return [...keys]
      .map((key) => ({ key, bytes: keyString(escaped.get(key) ?? Buffer.from(key)) }))
      .sort((a, b) => (a.bytes < b.bytes ? -1 : 1));
  }
}

function store<K, V>(map: Map<K, V>, key: K, value: V | undefined): void {
  if (value === undefined) map.delete(key);
  else map.set(key, value);
}

const idOf = ({ key, rangeEnd }: KeySpan): string => `${key.toString("hex")} ${rangeEnd.toString("hex")}`;

function stateOf(database: BackupDatabase, record: StoredRecord | undefined): KeyState {
  if (record === undefined || record.deleted) return "absent";
  const { revision, createRevision, version } = record;
  const lease = database.lease(record);
  return { revision, creation: { revision: createRevision }, version, lease, value: { database, record } };
}
