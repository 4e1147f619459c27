/** Numbered writes, oldest first. */
import { UNNAMED, type Write, type WrittenKey } from "./effects.ts";
import type { KeyState, StoredValue, Version } from "./key-states.ts";
import { NumberRows } from "./number-rows.ts";

const [REVISION, CREATE_REVISION, VERSION, INDEX, START, BYTES, COLUMNS] = [0, 1, 2, 3, 4, 5, 6] as const;

export interface NumberedWrite {
  readonly key: WrittenKey;
  readonly revision: number;
  readonly after: Version | "absent";
}

export class WriteLog {
  /** of the entry of the first write */
  firstIndex: number | undefined;
  private readonly numbers = new NumberRows(COLUMNS);
  private readonly keys: WrittenKey[] = [];
  /** the encoding of a value in the WAL, or a value in a database; undefined for a deletion */
  private readonly values: (string | StoredValue | undefined)[] = [];
  /** by position; few writes have one */
  private readonly leases = new Map<number, bigint>();
  private readonly firsts = new Map<WrittenKey, { readonly at: number; readonly before: KeyState }>();

  get length(): number {
    return this.keys.length;
  }

  /** Also gives the key's new state that revision. */
  append({ key, index, before, after }: Write, revision: number): void {
    const { numbers } = this;
    const at = this.keys.push(key) - 1;
    if (at === 0) this.firstIndex = index;
    if (!this.firsts.has(key)) this.firsts.set(key, { at, before });
    numbers.set(at, REVISION, revision);
    if (after === "absent") return void this.values.push(undefined);
    after.revision = revision;
    numbers.set(at, CREATE_REVISION, after.creation?.revision);
    numbers.set(at, VERSION, after.version);
    if (after.lease !== 0n) this.leases.set(at, after.lease!);
    const value = after.value!;
    this.values.push("record" in value ? value : value.encoding);
    if ("record" in value) return;
    numbers.set(at, INDEX, value.index);
    numbers.set(at, START, value.start);
    numbers.set(at, BYTES, value.bytes);
  }

  truncate(length: number): void {
    for (let at = length; at < this.length; at++) {
      this.leases.delete(at);
      if (this.firsts.get(this.keys[at]!)?.at === at) this.firsts.delete(this.keys[at]!);
    }
    this.keys.length = this.values.length = length;
    if (length === 0) this.firstIndex = undefined;
  }

  at(at: number): NumberedWrite {
    const { numbers } = this;
    const key: WrittenKey = this.keys[at]!;
    const revision = numbers.get(at, REVISION)!;
    const content = this.values[at];
    if (content === undefined) return { key, revision, after: "absent" };
    const value =
      typeof content === "string"
        ? {
            index: numbers.get(at, INDEX)!,
            start: numbers.get(at, START)!,
            bytes: numbers.get(at, BYTES)!,
            encoding: content,
          }
        : content;
    const creation = { revision: numbers.get(at, CREATE_REVISION) };
    const lease = this.leases.get(at) ?? 0n;
    return { key, revision, after: { revision, creation, version: numbers.get(at, VERSION), lease, value } };
  }

  /** The key's state before its first write; undefined if it has none. */
  before(key: string): KeyState | undefined {
    return this.firsts.get(key)?.before;
  }

  /** Whether any write from this position on has a key's name. */
  namesKeyFrom(at: number): boolean {
    return this.keys.slice(at).some((key) => key !== UNNAMED);
  }

  /** Each key's last write up to a revision. */
  lastWrites(until: number): Map<string, NumberedWrite> {
    const last = new Map<string, NumberedWrite>();
    for (let at = this.length - 1; at >= 0; at--) {
      const key = this.keys[at]!;
      if (key !== UNNAMED && !last.has(key) && this.numbers.get(at, REVISION)! <= until) last.set(key, this.at(at));
    }
    return last;
  }

  /** The revisions that may have deleted keys that no input names. */
  unnamedDeletions(): number[] {
    const revisions: number[] = [];
    for (let at = 0; at < this.length; at++)
      if (this.keys[at] === UNNAMED) revisions.push(this.numbers.get(at, REVISION)!);
    return revisions;
  }
}
