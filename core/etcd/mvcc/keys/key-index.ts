/**
 * The key index: all keys in byte order with their revisions, and the keys that a compaction must visit. Ranges use the
 * wire format.
 */
import { isOpenEnd } from "../key-range.ts";
import type { RevisionSet } from "../revision.ts";
import { NONE } from "./arena.ts";
import { type Drop, type Entry, KeyTable } from "./key-table.ts";
import { KeyTree } from "./key-tree.ts";
import { RecentKeyChanges } from "./recent-key-changes.ts";

export class KeyIndex {
  /** Use this to read entries. Revisions are added through `record`. */
  readonly table = new KeyTable();
  private readonly tree = new KeyTree(this.table);
  /** exactly the entries that have something to compact */
  private compactable: Entry[] = [];
  private readonly lives = new RecentKeyChanges();

  /** the number of keys that currently exist */
  get liveCount(): number {
    return this.tree.living;
  }

  /** Records a put or a tombstone. `created` and `version` are used only for the first known revision of a key. */
  record(key: Uint8Array, main: number, sub: number, dead: boolean, created = main, version = 1): Entry {
    const { table, tree } = this;
    const first = table.add(key, main, sub, created, version, dead);
    const entry = tree.seek(first);
    if (entry === NONE) {
      tree.insert(first);
      if (dead) this.compactable.push(first);
      else this.lives.add(first, main, false);
      return first;
    }
    table.remove(first);
    if (!this.isCompactable(entry)) this.compactable.push(entry);
    if (dead !== table.isDead(entry)) {
      tree.gain(dead ? -1 : 1);
      this.lives.add(entry, main, dead);
    }
    table.revise(entry, main, sub, dead);
    return entry;
  }

  /** Visits the entries of a range in key order, including deleted keys, until `visit` returns false. */
  scan(key: Buffer, rangeEnd: Buffer, visit: (entry: Entry) => boolean): void {
    if (rangeEnd.length > 0) return this.between(key, rangeEnd, (low, high) => this.tree.scan(low, high, visit));
    const sought = this.table.add(key);
    const entry = this.tree.seek(sought);
    this.table.remove(sought);
    if (entry !== NONE) visit(entry);
  }

  /** Counts the keys in a range that exist at a revision. */
  count(key: Buffer, rangeEnd: Buffer, at: number): number {
    const known =
      rangeEnd.length === 0 ? undefined : this.between(key, rangeEnd, (low, high) => this.countByLives(low, high, at));
    if (known !== undefined) return known;
    let count = 0;
    this.scan(key, rangeEnd, (entry) => {
      if (this.table.liveAt(entry, at) >= 0) count++;
      return true;
    });
    return count;
  }

  compact(at: number, drop: Drop): void {
    const { table, tree } = this;
    this.lives.compact(at);
    this.compactable = this.compactable.filter((entry) => {
      if (!table.compact(entry, at, drop)) return this.isCompactable(entry);
      tree.seek(entry);
      tree.remove();
      table.remove(entry);
      return false;
    });
  }

  /**
   * Collects the revisions up to `upTo` that a compaction at `at` would keep for readers at `at` (etcd's `Keep`, for
   * HashKV).
   * @returns whether any key exists at `at`
   */
  keep(at: number, upTo: number, kept: RevisionSet): boolean {
    const { table } = this;
    let any = false;
    this.scan(Buffer.alloc(0), Buffer.of(0), (entry) => {
      const position = table.liveAt(entry, at);
      if (position < 0) return true;
      any = true;
      const main = table.mainAt(entry, position);
      if (main <= upTo) kept.add(main, table.subAt(entry, position));
      return true;
    });
    return any;
  }

  /** Calls `use` with the bounds of a range as temporary table entries. */
  private between<T>(key: Buffer, rangeEnd: Buffer, use: (low: Entry, high: Entry) => T): T {
    const { table } = this;
    const low = table.add(key);
    const high = isOpenEnd(rangeEnd) ? NONE : table.add(rangeEnd);
    try {
      return use(low, high);
    } finally {
      table.remove(low);
      if (high !== NONE) table.remove(high);
    }
  }

  /** @returns undefined if the revision is older than the tracked history */
  private countByLives(low: Entry, high: Entry, at: number): number | undefined {
    const { table } = this;
    const gained = this.lives.gainedSince(
      at,
      (entry) => table.compare(entry, low) >= 0 && (high === NONE || table.compare(entry, high) < 0),
    );
    return gained === undefined ? undefined : this.tree.countLiving(low, high) - gained;
  }

  private isCompactable(entry: Entry): boolean {
    return this.table.newest(entry) > 0 || this.table.isDead(entry);
  }
}
