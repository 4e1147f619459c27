/**
 * The revisions of a key before its newest one, oldest first. They are stored in chunks of 1, 2, 4, ... revisions, each
 * linked to the previous chunk, so growth copies nothing and any revision is found in a few steps. A chunk holds the
 * link, one code word per revision, and then the main revisions.
 */
import { type Address, type Arena, NONE } from "./arena.ts";

/** The size of the chunk that holds this position. */
const sizeAt = (position: number): number => 1 << (31 - Math.clz32(position + 1));
const wordCells = (size: number): number => (size >>> 1) + 1;

/** A list is identified by the arena word that holds its length; the next word points to its last chunk. */
export class OlderRevisions {
  constructor(private readonly arena: Arena) {}

  begin(list: number): void {
    this.arena.words[list] = 0;
    this.arena.words[list + 1] = NONE;
  }

  count(list: number): number {
    return this.arena.words[list]!;
  }

  mainAt(list: number, position: number): number {
    const size = sizeAt(position);
    return this.arena.numbers[this.chunkOf(list, size) + wordCells(size) + position + 1 - size]!;
  }

  codeAt(list: number, position: number): number {
    const size = sizeAt(position);
    return this.arena.words[2 * this.chunkOf(list, size) + position + 2 - size]!;
  }

  push(list: number, main: number, code: number): void {
    const position = this.count(list);
    const size = sizeAt(position);
    const place = position + 1 - size;
    const chunk = place === 0 ? this.arena.take(wordCells(size) + size) : this.arena.words[list + 1]!;
    const { words, numbers } = this.arena;
    if (place === 0) words[2 * chunk] = words[list + 1]!;
    words[2 * chunk + 1 + place] = code;
    numbers[chunk + wordCells(size) + place] = main;
    words[list] = position + 1;
    words[list + 1] = chunk;
  }

  /** Drops the first `oldest` revisions. */
  drop(list: number, oldest: number): void {
    const { arena } = this;
    const count = this.count(list);
    const kept: number[] = [];
    for (let position = oldest; position < count; position++)
      kept.push(this.mainAt(list, position), this.codeAt(list, position));
    for (let chunk = arena.words[list + 1]!, size = sizeAt(count - 1); chunk !== NONE; size >>>= 1) {
      const before = arena.words[2 * chunk]!;
      arena.giveBack(chunk, wordCells(size) + size);
      chunk = before;
    }
    this.begin(list);
    for (let at = 0; at < kept.length; at += 2) this.push(list, kept[at]!, kept[at + 1]!);
  }

  private chunkOf(list: number, size: number): Address {
    const { words } = this.arena;
    let chunk = words[list + 1]!;
    for (let own = sizeAt(words[list]! - 1); own > size; own >>>= 1) chunk = words[2 * chunk]!;
    return chunk;
  }
}
