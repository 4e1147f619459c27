/**
 * Stores each key's bytes, its newest revision and a flat list of older revisions. etcd keeps a list of generations
 * (server/storage/mvcc/key_index.go); here a tombstone in the list closes a generation. That suffices because older
 * records contain their own create revision and version, and a write needs only those of the newest generation.
 *
 * A position is an index into a key's revisions, from 0 (the oldest retained) to the newest.
 */
import { type Address, Arena } from "./arena.ts";
import { OlderRevisions } from "./older-revisions.ts";

/** A handle to a key in the table; valid until the key is removed. */
export type Entry = Address;

/** Called for each revision that a compaction removes. */
export type Drop = (main: number, sub: number, dead: boolean) => void;

// Offsets within an entry, in 8-byte cells.
const CREATED = 0;
const VERSION = 1;
const LEASE = 2;
const MAIN = 3;
// Offsets in 4-byte words.
const OLDER = 8;
const CODE = 10;
const TAG = 11;
const KEY_LENGTH = 12;
// Byte offset of the key.
const KEY = 52;
/** Zero bytes after a key, because keys are read four bytes at a time. */
const PADDING = 4;

const cellsFor = (keyLength: number): number => (KEY + keyLength + PADDING + 7) >>> 3;
export const SUB_MAX = 2 ** 31 - 1;
/** Packs the sub-revision and the tombstone flag into one word. */
const codeOf = (sub: number, dead: boolean): number => 2 * sub + (dead ? 1 : 0);

export class KeyTable {
  private readonly arena = new Arena();
  private readonly older = new OlderRevisions(this.arena);

  /** Adds an entry, also for temporary search keys. `created` and `version` are those of its newest generation. */
  add(key: Uint8Array, main = 0, sub = 0, created = 0, version = 0, dead = false): Entry {
    const entry = this.arena.take(cellsFor(key.length));
    const { bytes, words, numbers, view } = this.arena;
    numbers[entry + CREATED] = created;
    numbers[entry + VERSION] = version;
    numbers[entry + LEASE] = 0;
    numbers[entry + MAIN] = main;
    this.older.begin(2 * entry + OLDER);
    words[2 * entry + CODE] = codeOf(sub, dead);
    words[2 * entry + TAG] = 0;
    words[2 * entry + KEY_LENGTH] = key.length;
    bytes.set(key, 8 * entry + KEY);
    view.setUint32(8 * entry + KEY + key.length, 0);
    return entry;
  }

  remove(entry: Entry): void {
    if (this.newest(entry) > 0) this.older.drop(2 * entry + OLDER, this.newest(entry));
    this.arena.giveBack(entry, cellsFor(this.keyLength(entry)));
  }

  /** Returns a copy of the key. */
  key(entry: Entry): Buffer {
    const key = Buffer.allocUnsafe(this.keyLength(entry));
    const start = 8 * entry + KEY;
    this.arena.bytes.copy(key, 0, start, start + key.length);
    return key;
  }

  keyLength(entry: Entry): number {
    return this.arena.words[2 * entry + KEY_LENGTH]!;
  }

  /** Four bytes of the entry's key as a number, zero-padded past its end. */
  bytesAt(entry: Entry, at: number): number {
    return at < this.keyLength(entry) ? this.arena.view.getUint32(8 * entry + KEY + at) : 0;
  }

  /** Compares two keys bytewise; negative if `one` sorts first. @param from the length of their known common prefix */
  compare(one: Entry, other: Entry, from = 0): number {
    const { view } = this.arena;
    const length = this.keyLength(one);
    const otherLength = this.keyLength(other);
    for (let at = KEY + from, end = KEY + Math.min(length, otherLength); at < end; at += 4) {
      const bytes = view.getUint32(8 * one + at);
      const otherBytes = view.getUint32(8 * other + at);
      if (bytes !== otherBytes) return bytes < otherBytes ? -1 : 1;
    }
    return length - otherLength;
  }

  created(entry: Entry): number {
    return this.arena.numbers[entry + CREATED]!;
  }

  version(entry: Entry): number {
    return this.arena.numbers[entry + VERSION]!;
  }

  /** The lease of the newest revision, unless that is a tombstone. */
  lease(entry: Entry): bigint {
    return this.arena.bigints[entry + LEASE]!;
  }

  setLease(entry: Entry, lease: bigint): void {
    this.arena.bigints[entry + LEASE] = lease;
  }

  /** A number with which the caller, such as the value cache, links its own data to the entry; initially 0. */
  tag(entry: Entry): number {
    return this.arena.words[2 * entry + TAG]!;
  }

  setTag(entry: Entry, tag: number): void {
    this.arena.words[2 * entry + TAG] = tag;
  }

  /** Whether the newest revision is a tombstone. */
  isDead(entry: Entry): boolean {
    return (this.arena.words[2 * entry + CODE]! & 1) === 1;
  }

  /** Position of the newest revision; 0 if it is the only one. */
  newest(entry: Entry): number {
    return this.older.count(2 * entry + OLDER);
  }

  /** Appends a put or a tombstone as the newest revision. */
  revise(entry: Entry, main: number, sub: number, dead: boolean): void {
    const wasDead = this.isDead(entry);
    this.older.push(2 * entry + OLDER, this.arena.numbers[entry + MAIN]!, this.arena.words[2 * entry + CODE]!);
    const { words, numbers } = this.arena;
    numbers[entry + MAIN] = main;
    words[2 * entry + CODE] = codeOf(sub, dead);
    if (dead) return;
    if (wasDead) numbers[entry + CREATED] = main;
    numbers[entry + VERSION] = wasDead ? 1 : numbers[entry + VERSION]! + 1;
  }

  mainAt(entry: Entry, position: number): number {
    return position === this.newest(entry)
      ? this.arena.numbers[entry + MAIN]!
      : this.older.mainAt(2 * entry + OLDER, position);
  }

  subAt(entry: Entry, position: number): number {
    return this.codeAt(entry, position) >>> 1;
  }

  /** Position of the revision that a read at `at` sees; -1 if the key does not exist at `at`. */
  liveAt(entry: Entry, at: number): number {
    const position = this.lastUpTo(entry, at);
    return position < 0 || this.deadAt(entry, position) ? -1 : position;
  }

  /**
   * Drops the revisions that a compaction at `at` makes unreachable. The revision visible at `at` is kept. So is a
   * tombstone at exactly `at` (etcd 3.4.34, 3.5.16 and later), so that a watch from there still sees the deletion.
   * @returns true if no revision is left and the caller must remove the key
   */
  compact(entry: Entry, at: number, drop: Drop): boolean {
    let first = this.lastUpTo(entry, at);
    if (first < 0) return false;
    if (this.deadAt(entry, first) && this.mainAt(entry, first) < at) first++;
    for (let position = 0; position < first; position++)
      drop(this.mainAt(entry, position), this.subAt(entry, position), this.deadAt(entry, position));
    if (first > this.newest(entry)) return true;
    if (first > 0) this.older.drop(2 * entry + OLDER, first);
    return false;
  }

  private deadAt(entry: Entry, position: number): boolean {
    return (this.codeAt(entry, position) & 1) === 1;
  }

  private codeAt(entry: Entry, position: number): number {
    return position === this.newest(entry)
      ? this.arena.words[2 * entry + CODE]!
      : this.older.codeAt(2 * entry + OLDER, position);
  }

  private lastUpTo(entry: Entry, at: number): number {
    let high = this.newest(entry);
    if (this.arena.numbers[entry + MAIN]! <= at) return high;
    let low = 0;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.mainAt(entry, middle) <= at) low = middle + 1;
      else high = middle;
    }
    return low - 1;
  }
}
