/** Numbered writes, oldest first. */
import { Names } from "../../etcd-files/index.ts";
import { UNNAMED, type Write, type WrittenKey } from "./effects.ts";
import type { KeyState, StoredValue, Version } from "./key-states.ts";
import { NumberRows } from "./number-rows.ts";

/** A write without an encoding is a deletion, or has a value in `stored`. */
const [KEY, REVISION, CREATE_REVISION, VERSION, ENCODING, INDEX, START, BYTES, COLUMNS] = [
  0, 1, 2, 3, 4, 5, 6, 7, 8,
] as const;

export interface NumberedWrite {
  readonly key: WrittenKey;
  readonly revision: number;
  readonly after: Version | "absent";
}

export class WriteLog {
  /** of the entry of the first write */
  firstIndex: number | undefined;
  length = 0;
  private readonly numbers = new NumberRows(COLUMNS);
  private readonly keys = new Names<WrittenKey>();
  private readonly encodings = new Names<string>();
  /** These two are by position; few writes have either. */
  private readonly stored = new Map<number, StoredValue>();
  private readonly leases = new Map<number, bigint>();
  private readonly firsts = new Map<WrittenKey, { readonly at: number; readonly before: KeyState }>();

  /** Also gives the key's new state that revision. */
  append({ key, index, before, after }: Write, revision: number): void {
    const { numbers } = this;
    const at = this.length++;
    if (at === 0) this.firstIndex = index;
    if (!this.firsts.has(key)) this.firsts.set(key, { at, before });
    numbers.set(at, KEY, this.keys.idOf(key));
    numbers.set(at, REVISION, revision);
    numbers.set(at, ENCODING, undefined);
    if (after === "absent") return;
    after.revision = revision;
    numbers.set(at, CREATE_REVISION, after.creation?.revision);
    numbers.set(at, VERSION, after.version);
    if (after.lease !== 0n) this.leases.set(at, after.lease!);
    const value = after.value!;
    if ("record" in value) return void this.stored.set(at, value);
    numbers.set(at, ENCODING, this.encodings.idOf(value.encoding));
    numbers.set(at, INDEX, value.index);
    numbers.set(at, START, value.start);
    numbers.set(at, BYTES, value.bytes);
  }

  truncate(length: number): void {
    for (let at = length; at < this.length; at++) {
      this.stored.delete(at);
      this.leases.delete(at);
      if (this.firsts.get(this.keyAt(at))?.at === at) this.firsts.delete(this.keyAt(at));
    }
    this.length = length;
    if (length === 0) this.firstIndex = undefined;
  }

  at(at: number): NumberedWrite {
    const { numbers } = this;
    const key: WrittenKey = this.keyAt(at);
    const revision = numbers.get(at, REVISION)!;
    const encoding = numbers.get(at, ENCODING);
    const value =
      encoding === undefined
        ? this.stored.get(at)
        : {
            index: numbers.get(at, INDEX)!,
            start: numbers.get(at, START)!,
            bytes: numbers.get(at, BYTES)!,
            encoding: this.encodings.all[encoding]!,
          };
    if (value === undefined) return { key, revision, after: "absent" };
    const creation = { revision: numbers.get(at, CREATE_REVISION) };
    const lease = this.leases.get(at) ?? 0n;
    return { key, revision, after: { revision, creation, version: numbers.get(at, VERSION), lease, value } };
  }

  /** The key's state before its first write; undefined if it has none. */
  before(key: string): KeyState | undefined {
    return this.firsts.get(key)?.before;
  }

  /** Whether any write from this position on has a key's name. */
  namesKeyFrom(first: number): boolean {
    for (let at = first; at < this.length; at++) if (this.keyAt(at) !== UNNAMED) return true;
    return false;
  }

  /** Each key's last write up to a revision. */
  lastWrites(until: number): Map<string, NumberedWrite> {
    const last = new Map<string, NumberedWrite>();
    for (let at = this.length - 1; at >= 0; at--) {
      const key = this.keyAt(at);
      if (key !== UNNAMED && !last.has(key) && this.numbers.get(at, REVISION)! <= until) last.set(key, this.at(at));
    }
    return last;
  }

  /** The revisions that may have deleted keys that no input names. */
  unnamedDeletions(): number[] {
    const revisions: number[] = [];
    for (let at = 0; at < this.length; at++)
      if (this.keyAt(at) === UNNAMED) revisions.push(this.numbers.get(at, REVISION)!);
    return revisions;
  }

  private keyAt(at: number): WrittenKey {
    return this.keys.all[this.numbers.get(at, KEY)!]!;
  }
}
