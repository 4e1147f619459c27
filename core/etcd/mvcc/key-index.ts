/** All keys in byte order with their revisions, and which of them a compaction has to look at. */
import { KeyEntry, type Drop } from "./key-entry.ts";
import type { KeyRange } from "./key-range.ts";
import { OrderedMap } from "./ordered-map.ts";
import { RecentLives } from "./recent-lives.ts";
import type { RevisionSet } from "./revision.ts";

export class KeyIndex {
  private readonly entries = new OrderedMap<KeyEntry>();
  /** keys whose newest revision is a tombstone, so that counting the living needs no walk */
  private readonly dead = new OrderedMap<KeyEntry>();
  /** keys with more than one revision, or dead: only these have something to compact */
  private readonly compactable = new Set<KeyEntry>();
  private readonly lives = new RecentLives();

  /** keys that exist now */
  get liveCount(): number {
    return this.entries.size - this.dead.size;
  }

  get(key: string): KeyEntry | undefined {
    return this.entries.get(key);
  }

  /** Records a put. The entry tells create revision and version. */
  put(key: string, main: number, sub: number): KeyEntry {
    return this.restore(key, main, sub, main, 1, false);
  }

  tombstone(entry: KeyEntry, main: number, sub: number): void {
    if (!entry.dead) this.lives.deleted(entry.key, main);
    entry.tombstone(main, sub);
    this.dead.add(entry.key, entry);
    this.compactable.add(entry);
  }

  /** A record as found in the backend. Its create revision and version count where it is the first of its key. */
  restore(key: string, main: number, sub: number, created: number, version: number, dead: boolean): KeyEntry {
    const first = new KeyEntry(key, main, sub, created, version, dead);
    const entry = this.entries.add(key, first);
    if (entry !== first) {
      if (dead) this.tombstone(entry, main, sub);
      else this.putAgain(entry, main, sub);
    } else if (dead) {
      this.dead.add(key, entry);
      this.compactable.add(entry);
    } else this.lives.created(key, main);
    return entry;
  }

  private putAgain(entry: KeyEntry, main: number, sub: number): void {
    if (entry.dead) {
      this.dead.delete(entry.key);
      this.lives.created(entry.key, main);
    }
    entry.put(main, sub);
    this.compactable.add(entry);
  }

  /** Visits entries of a range in key order, dead ones included, until `visit` returns false. */
  scan(range: KeyRange, visit: (entry: KeyEntry) => boolean): void {
    if (range.single) {
      const entry = this.entries.get(range.low);
      if (entry !== undefined) visit(entry);
      return;
    }
    this.entries.scan(range.low, range.high, visit);
  }

  /** Keys of a range that exist at a revision. */
  count(range: KeyRange, at: number): number {
    const gained = range.single ? undefined : this.lives.gainedSince(at, range);
    if (gained !== undefined) return this.countLive(range) - gained;
    let count = 0;
    this.scan(range, (entry) => {
      if (entry.liveAt(at) >= 0) count++;
      return true;
    });
    return count;
  }

  private countLive(range: KeyRange): number {
    const dead = this.dead.size === 0 ? 0 : this.dead.countRange(range.low, range.high);
    return this.entries.countRange(range.low, range.high) - dead;
  }

  /** @param gone called with each entry of which nothing is left */
  compact(at: number, drop: Drop, gone: (entry: KeyEntry) => void): void {
    this.lives.compact(at);
    for (const entry of this.compactable) {
      if (entry.compact(at, drop)) {
        this.compactable.delete(entry);
        this.entries.delete(entry.key);
        this.dead.delete(entry.key);
        gone(entry);
      } else if (entry.newest === 0 && !entry.dead) this.compactable.delete(entry);
    }
  }

  /**
   * The revisions that a compaction at `at` would keep for readers at `at`, as far as they are not newer than `upTo`
   * (etcd's `Keep`, for HashKV).
   * @returns whether any key lives at `at`
   */
  keep(at: number, upTo: number, kept: RevisionSet): boolean {
    let any = false;
    this.entries.scan("", undefined, (entry) => {
      const position = entry.liveAt(at);
      if (position < 0) return true;
      any = true;
      const main = entry.mainAt(position);
      if (main <= upTo) kept.add(main, entry.subAt(position));
      return true;
    });
    return any;
  }
}
