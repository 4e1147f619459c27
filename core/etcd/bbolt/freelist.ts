/**
 * Tracks free pages, and pending pages that become free once no reader can see them (bbolt internal/freelist). Free
 * pages are kept as contiguous spans, indexed by length, first page and last page.
 */
import { alignedBuffer, setUint64, getUint64, wordsOf } from "./bytes.ts";
import { corruptionError } from "./errors.ts";
import { PageSet } from "./page-set.ts";
import { pageFlags, PAGE_HEADER_BYTES, pageTypeName, readPageHeader, writePageHeader } from "./page.ts";

/** Pages freed by one transaction, each with the transaction that allocated it (0: not tracked). */
interface PendingPages {
  ids: number[];
  allocatedBy: number[];
}

export interface Span {
  readonly start: number;
  readonly length: number;
}

export class Freelist {
  private readonly lengthByStart = new Map<number, number>();
  private readonly lengthByEnd = new Map<number, number>();
  private readonly startsByLength = new Map<number, Set<number>>();
  private readonly pending = new Map<number, PendingPages>();
  /** the transaction that allocated each page, for pages that an open reader might not see */
  private readonly allocatedBy = new Map<number, number>();
  private readonly freeOrPending = new PageSet();
  private freeTotal = 0;
  private pendingTotal = 0;

  /** @param spans neither adjacent nor overlapping */
  constructor(spans: Iterable<Span>) {
    for (const { start, length } of spans) {
      this.addSpan(start, length);
      this.freeOrPending.addRange(start, length);
    }
  }

  get freeCount(): number {
    return this.freeTotal;
  }

  get pendingCount(): number {
    return this.pendingTotal;
  }

  /** Free or pending. */
  has(id: number): boolean {
    return this.freeOrPending.has(id);
  }

  /**
   * Allocates `length` contiguous pages: a span of exactly that length, or else part of the shortest longer one.
   * @returns the first page, or 0 if no span is long enough
   */
  allocate(txid: number, length: number): number {
    const fitting = this.startsByLength.has(length) ? length : this.shortestLongerThan(length);
    if (fitting === 0) return 0;
    const start = (this.startsByLength.get(fitting) as Set<number>).values().next().value as number;
    this.removeSpan(start, fitting);
    if (fitting > length) this.addSpan(start + length, fitting - length);
    this.freeOrPending.deleteRange(start, length);
    this.noteAllocation(txid, start);
    return start;
  }

  /** Records which transaction allocated a page, including pages beyond the old end of the file. */
  noteAllocation(txid: number, start: number): void {
    this.allocatedBy.set(start, txid);
  }

  /**
   * Frees a page and its overflow pages; they stay pending until `release`.
   * @returns false, without changing anything, if one of them is already free or pending, which means that the tree is
   *   corrupt
   */
  free(txid: number, start: number, length: number): boolean {
    for (let id = start; id < start + length; id++) if (this.freeOrPending.has(id)) return false;
    let group = this.pending.get(txid);
    if (group === undefined) {
      group = { ids: [], allocatedBy: [] };
      this.pending.set(txid, group);
    }
    const allocator = this.allocatedBy.get(start) ?? 0;
    this.allocatedBy.delete(start);
    for (let id = start; id < start + length; id++) {
      group.ids.push(id);
      group.allocatedBy.push(allocator);
    }
    this.freeOrPending.addRange(start, length);
    this.pendingTotal += length;
    return true;
  }

  /**
   * Frees the pending pages that no reader sees. A page allocated by transaction a and freed by f is visible to readers
   * r with a <= r < f.
   * @param readers transaction IDs of the open readers' snapshots
   * @param current the last committed transaction
   */
  release(readers: Iterable<number>, current: number): void {
    const open = [...new Set(readers)].sort((a, b) => a - b);
    const oldest = open[0] ?? Infinity;
    const released: number[] = [];
    for (const [txid, group] of this.pending) {
      if (oldest >= txid) {
        for (const id of group.ids) released.push(id);
        this.pending.delete(txid);
        continue;
      }
      let kept = 0;
      for (let i = 0; i < group.ids.length; i++) {
        const id = group.ids[i] as number;
        const allocator = group.allocatedBy[i] as number;
        if (open.some((reader) => allocator <= reader && reader < txid)) {
          group.ids[kept] = id;
          group.allocatedBy[kept++] = allocator;
        } else released.push(id);
      }
      group.ids.length = kept;
      group.allocatedBy.length = kept;
      if (kept === 0) this.pending.delete(txid);
    }
    this.pendingTotal -= released.length;
    this.mergeIn(released);
    // If no reader is older than the last commit, all readers see every page of the tree, so allocations need no
    // tracking.
    if (oldest >= current) this.allocatedBy.clear();
  }

  /** Undoes a transaction's frees and its allocations from this freelist (`allocated`). */
  rollback(txid: number, allocated: readonly Span[]): void {
    const group = this.pending.get(txid);
    if (group !== undefined) {
      this.pending.delete(txid);
      this.pendingTotal -= group.ids.length;
      for (let i = 0; i < group.ids.length; i++) {
        const id = group.ids[i] as number;
        this.freeOrPending.deleteRange(id, 1);
        const allocator = group.allocatedBy[i] as number;
        if (allocator !== 0) this.allocatedBy.set(id, allocator);
      }
    }
    for (const [id, allocator] of this.allocatedBy) if (allocator === txid) this.allocatedBy.delete(id);
    const ids: number[] = [];
    for (const { start, length } of allocated) {
      this.freeOrPending.addRange(start, length);
      for (let id = start; id < start + length; id++) ids.push(id);
    }
    this.mergeIn(ids);
  }

  /** Free and pending pages in ascending order: the content of a stored freelist. */
  ids(): number[] {
    const all: number[] = [];
    for (const [start, length] of this.lengthByStart) for (let id = start; id < start + length; id++) all.push(id);
    for (const group of this.pending.values()) for (const id of group.ids) all.push(id);
    return all.sort((a, b) => a - b);
  }

  private shortestLongerThan(length: number): number {
    let best = 0;
    for (const candidate of this.startsByLength.keys())
      if (candidate > length && (best === 0 || candidate < best)) best = candidate;
    return best;
  }

  private addSpan(start: number, length: number): void {
    this.lengthByStart.set(start, length);
    this.lengthByEnd.set(start + length - 1, length);
    const starts = this.startsByLength.get(length);
    if (starts === undefined) this.startsByLength.set(length, new Set([start]));
    else starts.add(start);
    this.freeTotal += length;
  }

  private removeSpan(start: number, length: number): void {
    this.lengthByStart.delete(start);
    this.lengthByEnd.delete(start + length - 1);
    const starts = this.startsByLength.get(length) as Set<number>;
    starts.delete(start);
    if (starts.size === 0) this.startsByLength.delete(length);
    this.freeTotal -= length;
  }

  private mergeIn(ids: number[]): void {
    ids.sort((a, b) => a - b);
    for (const { start, length } of spansOf(ids)) {
      let mergedStart = start;
      let mergedLength = length;
      const before = this.lengthByEnd.get(start - 1);
      if (before !== undefined) {
        this.removeSpan(start - before, before);
        mergedStart -= before;
        mergedLength += before;
      }
      const after = this.lengthByStart.get(start + length);
      if (after !== undefined) {
        this.removeSpan(start + length, after);
        mergedLength += after;
      }
      this.addSpan(mergedStart, mergedLength);
    }
  }
}

/** Groups IDs into contiguous spans. @param ids ascending, without duplicates */
export function* spansOf(ids: readonly number[]): IterableIterator<Span> {
  for (let first = 0; first < ids.length;) {
    let next = first + 1;
    while (next < ids.length && ids[next] === (ids[next - 1] as number) + 1) next++;
    yield { start: ids[first] as number, length: next - first };
    first = next;
  }
}

/** Pages needed to store a freelist of `count` IDs. As in bbolt, it may be one too many, but never too few. */
export function freelistPages(count: number, pageSize: number): number {
  const bytes = PAGE_HEADER_BYTES + 8 * (count >= 0xffff ? count + 1 : count);
  return Math.floor(bytes / pageSize) + 1;
}

/** @param ids ascending @param pages the result of `freelistPages` for at least this many IDs */
export function encodeFreelist(id: number, ids: readonly number[], pages: number, pageSize: number): Buffer {
  const data = alignedBuffer(pages * pageSize).fill(0);
  const long = ids.length >= 0xffff;
  writePageHeader(data, { id, flags: pageFlags.freelist, count: long ? 0xffff : ids.length, overflow: pages - 1 });
  const words = wordsOf(data);
  let at = PAGE_HEADER_BYTES / 4;
  if (long) {
    setUint64(words, at, ids.length);
    at += 2;
  }
  for (const free of ids) {
    setUint64(words, at, free);
    at += 2;
  }
  return data;
}

/**
 * @param data the whole freelist page with its overflow pages, aligned
 * @param hwm every ID must be in 2..hwm-1
 * @throws BboltError bbolt.freelist_damaged
 */
export function decodeFreelist(data: Buffer, id: number, hwm: number, path: string, offset: number): number[] {
  const header = readPageHeader(data);
  if (header.id !== id)
    throw corruptionError("bbolt.freelist_damaged", path, offset, `page ${id} has the wrong page ID`, id, header.id);
  if (header.flags !== pageFlags.freelist)
    throw corruptionError(
      "bbolt.freelist_damaged",
      path,
      offset + 8,
      `page ${id} is of the wrong type`,
      "freelist",
      pageTypeName(header.flags),
    );
  const words = wordsOf(data);
  let at = PAGE_HEADER_BYTES / 4;
  let count = header.count;
  if (count === 0xffff) {
    count = getUint64(words, at);
    at += 2;
  }
  const room = (words.length - at) / 2;
  if (count > room)
    throw corruptionError(
      "bbolt.freelist_damaged",
      path,
      offset + 10,
      `page ${id} has more ids than fit`,
      `at most ${room}`,
      count,
    );
  const ids: number[] = [];
  let previous = 1;
  for (let index = 0; index < count; index++, at += 2) {
    const free = getUint64(words, at);
    if (free <= previous || free >= hwm)
      throw corruptionError(
        "bbolt.freelist_damaged",
        path,
        offset + 4 * at,
        `id ${index} of the freelist`,
        `${previous + 1}..${hwm - 1}`,
        free,
      );
    ids.push(free);
    previous = free;
  }
  return ids;
}
