/**
 * An LRU cache of range responses for serializable reads, keyed by request (etcd server/proxy/grpcproxy/cache). A write
 * through this proxy invalidates overlapping responses, including those still in flight. A write that bypasses the
 * proxy does not, so a response may be stale, which serializable reads allow.
 */
import type { RangeRequest } from "../../base/proto/gen/etcdserverpb.ts";

/** etcd's limit on cached responses. */
const ENTRIES_MAX = 2048;
/** Limit on the total size of cached responses, bytes; etcd has none. */
const BYTES_MAX = 128 * 1024 * 1024;

interface Interval {
  readonly key: Buffer;
  readonly rangeEnd: Buffer;
}

/** A range request that is in flight. */
export interface PendingRange extends Interval {
  /** 0: the newest */
  readonly revision: number;
  /** a write overlapped the range while the request was in flight */
  spoiled: boolean;
}

interface Entry extends Interval {
  readonly name: string;
  /** the key; undefined for a range of keys, or for a read at a fixed revision, which no write changes */
  readonly point: string | undefined;
  readonly answer: Buffer;
}

export class RangeCache {
  /** least recently used first */
  private readonly entries = new Map<string, Entry>();
  /** single-key entries without a fixed revision, by key */
  private readonly points = new Map<string, Set<Entry>>();
  /** multi-key entries without a fixed revision */
  private readonly spans = new Set<Entry>();
  private readonly underWay = new Set<PendingRange>();
  private bytes = 0;
  private compactedRevision = -1;

  get size(): number {
    return this.entries.size;
  }

  /** @param name the request's cache key. @returns "compacted" if the revision is known to be compacted */
  get(name: string, revision: number): Buffer | "compacted" | undefined {
    const entry = this.entries.get(name);
    if (revision > 0 && revision < this.compactedRevision) {
      if (entry !== undefined) this.remove(entry);
      return "compacted";
    }
    if (entry === undefined) return undefined;
    this.entries.delete(name);
    this.entries.set(name, entry);
    return entry.answer;
  }

  /** Registers an in-flight range request. Must be followed by `add` or `forget`. */
  ask({ key, rangeEnd, revision }: Pick<RangeRequest, "key" | "rangeEnd" | "revision">): PendingRange {
    const ticket = { key: Buffer.from(key), rangeEnd: Buffer.from(rangeEnd), revision, spoiled: false };
    if (revision === 0) this.underWay.add(ticket);
    return ticket;
  }

  forget(ticket: PendingRange): void {
    this.underWay.delete(ticket);
  }

  /** Caches the response to a registered request. */
  add(ticket: PendingRange, name: string, answer: Buffer): void {
    this.underWay.delete(ticket);
    const { key, rangeEnd, revision, spoiled } = ticket;
    const old = this.entries.get(name);
    if (old !== undefined) this.remove(old);
    // Compaction does not affect a read of the latest revision.
    if (spoiled || (revision > 0 && revision <= this.compactedRevision) || answer.length > BYTES_MAX / 4) return;
    const single = revision === 0 && rangeEnd.length === 0;
    const entry: Entry = { name, key, rangeEnd, point: single ? key.toString("latin1") : undefined, answer };
    this.entries.set(name, entry);
    this.bytes += answer.length;
    if (entry.point !== undefined) {
      const same = this.points.get(entry.point);
      if (same === undefined) this.points.set(entry.point, new Set([entry]));
      else same.add(entry);
    } else if (revision === 0) this.spans.add(entry);
    while (this.entries.size > ENTRIES_MAX || this.bytes > BYTES_MAX) this.remove(this.entries.values().next().value!);
  }

  /** Drops responses that overlap a possibly changed range. @param rangeEnd empty: one key; "\0": all from `key` on */
  invalidate(key: Buffer, rangeEnd: Buffer): void {
    const written = { key, rangeEnd };
    for (const ticket of this.underWay) if (meet(ticket, written)) ticket.spoiled = true;
    if (rangeEnd.length === 0) for (const entry of this.points.get(key.toString("latin1")) ?? []) this.remove(entry);
    else
      for (const entries of this.points.values())
        for (const entry of entries) if (meet(entry, written)) this.remove(entry);
    for (const entry of this.spans) if (meet(entry, written)) this.remove(entry);
  }

  /** Stops serving responses for older revisions. */
  compact(revision: number): void {
    this.compactedRevision = Math.max(this.compactedRevision, revision);
  }

  private remove(entry: Entry): void {
    if (!this.entries.delete(entry.name)) return;
    this.bytes -= entry.answer.length;
    this.spans.delete(entry);
    if (entry.point === undefined) return;
    const same = this.points.get(entry.point)!;
    same.delete(entry);
    if (same.size === 0) this.points.delete(entry.point);
  }
}

function startsBefore(key: Buffer, end: Buffer): boolean {
  return (end.length === 1 && end[0] === 0) || key.compare(end) < 0;
}

function holds({ key, rangeEnd }: Interval, one: Buffer): boolean {
  return rangeEnd.length === 0 ? key.equals(one) : one.compare(key) >= 0 && startsBefore(one, rangeEnd);
}

function meet(a: Interval, b: Interval): boolean {
  if (a.rangeEnd.length === 0) return holds(b, a.key);
  if (b.rangeEnd.length === 0) return holds(a, b.key);
  return startsBefore(a.key, b.rangeEnd) && startsBefore(b.key, a.rangeEnd);
}
