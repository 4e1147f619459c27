/**
 * A sorted run of entries between two fence keys: a node of key-tree.ts. Keys are scattered across the table, so
 * reading one is likely a cache miss. Each entry is therefore stored with its head: the first bytes after the fences'
 * common prefix. Most search steps need only the head.
 */
import { NONE } from "./arena.ts";
import type { Entry, KeyTable } from "./key-table.ts";

/** A run has capacity for one more entry, which triggers the split. */
export const RUN_MAX = 128;
const HEAD_BYTES = 4;

export class KeyRun {
  length = 0;
  /** low <= key < high; NONE: unbounded */
  low: Entry = NONE;
  high: Entry = NONE;
  /** length of the prefix common to all keys between the fences */
  private shared = 0;
  /** (head, entry) pairs */
  private readonly marks = new Uint32Array(2 * (RUN_MAX + 1));

  constructor(protected readonly table: KeyTable) {}

  entryAt(at: number): Entry {
    return this.marks[2 * at + 1]!;
  }

  entries(): Entry[] {
    const entries: Entry[] = [];
    for (let at = 0; at < this.length; at++) entries.push(this.entryAt(at));
    return entries;
  }

  /** @param key between the fences @returns its index, or the complement (~) of its insertion point */
  search(key: Entry): number {
    const { marks, shared } = this;
    const head = this.table.bytesAt(key, shared);
    let low = 0;
    let high = this.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = marks[2 * middle]!;
      const order =
        other === head ? this.table.compare(marks[2 * middle + 1]!, key, shared + HEAD_BYTES) : other < head ? -1 : 1;
      if (order === 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return ~low;
  }

  insert(at: number, entry: Entry): void {
    const { marks, shared, table } = this;
    if (at < this.length) marks.copyWithin(2 * at + 2, 2 * at, 2 * this.length);
    marks[2 * at] = table.bytesAt(entry, shared);
    marks[2 * at + 1] = entry;
    this.length++;
  }

  remove(at: number): void {
    this.marks.copyWithin(2 * at, 2 * at + 2, 2 * this.length--);
  }

  /** Replaces the fences and all entries. */
  protected refill(low: Entry, high: Entry, entries: readonly Entry[]): void {
    const { table } = this;
    const most = high === NONE ? 0 : table.keyLength(low);
    this.low = low;
    this.high = high;
    this.length = this.shared = 0;
    while (this.shared < most && table.bytesAt(low, this.shared) >>> 24 === table.bytesAt(high, this.shared) >>> 24)
      this.shared++;
    for (const entry of entries) this.insert(this.length, entry);
  }
}
