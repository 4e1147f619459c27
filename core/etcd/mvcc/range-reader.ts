/** Reads the ranges of one request, and defers the remainder of large ranges to later event loop turns. */
import { EtcdError } from "../../base/proto/errors.ts";
import type { RangeOptions, RangeResult } from "./api.ts";
import type { Keyspace } from "./keyspace.ts";

export class RangeReader {
  /** undefined for nearly all requests */
  private left: Generator<undefined, void>[] | undefined;

  constructor(
    private readonly keyspace: Keyspace,
    private readonly compacted: number,
  ) {}

  /** @param current the newest revision that the reader may see @throws EtcdError Compacted | FutureRevision */
  range(key: Buffer, rangeEnd: Buffer, options: RangeOptions, current: number): RangeResult {
    if (options.revision > current) throw new EtcdError("FutureRevision");
    const at = options.revision <= 0 ? current : options.revision;
    if (at < this.compacted) throw new EtcdError("Compacted");
    const { kvs, count, unread } = this.keyspace.range(key, rangeEnd, at, options);
    if (unread !== undefined && options.mayWait === true) {
      const waiting: (() => void)[] = [];
      (this.left ??= []).push(followedBy(unread.read(), waiting));
      return { kvs, count, revision: current, whenRead: (use) => void waiting.push(use) };
    }
    if (unread !== undefined) Array.from(unread.read());
    return { kvs, count, revision: current };
  }

  get isDone(): boolean {
    return this.left === undefined || this.left.length === 0;
  }

  /** Reads as much as fits in one turn. */
  readOn(): void {
    if (this.left?.[0]?.next().done === true) this.left.shift();
  }
}

function* followedBy(parts: Generator<undefined, void>, waiting: readonly (() => void)[]): Generator<undefined, void> {
  yield* parts;
  for (const use of waiting) use();
}
