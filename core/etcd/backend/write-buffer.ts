/**
 * Buffers uncommitted writes in memory, by bucket (etcd server/storage/backend/tx_buffer.go). Unlike etcd's buffer, it
 * also holds deletions, so reads see them without a commit.
 */
import { compareKeys } from "../bbolt/bytes.ts";
import { type BucketName, bucketNames } from "./backend.ts";

export interface BufferedWrite {
  readonly key: Buffer;
  /** undefined: deleted */
  readonly value: Buffer | undefined;
}

export class BucketBuffer {
  /** sorted by key; nearly all writes arrive in that order */
  readonly writes: BufferedWrite[] = [];

  get(key: Buffer): BufferedWrite | undefined {
    const at = this.search(key);
    return at < 0 ? undefined : this.writes[at];
  }

  set(key: Buffer, value: Buffer | undefined): void {
    const at = this.search(key);
    if (at >= 0) this.writes[at] = { key, value };
    else if (~at === this.writes.length) this.writes.push({ key, value });
    else this.writes.splice(~at, 0, { key, value });
  }

  /** Index of the first write whose key is >= `key`. */
  lowerBound(key: Buffer): number {
    const at = this.search(key);
    return at < 0 ? ~at : at;
  }

  /**
   * Index of `key`, or the complement (~) of its insertion point. Checks both ends first: most writes come after the
   * last key, and most reads before the first.
   */
  private search(key: Buffer): number {
    const { writes } = this;
    let low = 0;
    let high = writes.length;
    if (high === 0 || compareKeys(writes[high - 1]!.key, key) < 0) return ~high;
    for (let middle = 0; low < high; middle = (low + high) >>> 1) {
      const order = compareKeys(writes[middle]!.key, key);
      if (order === 0) return middle;
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return ~low;
  }
}

export class WriteBuffer {
  private readonly buckets = new Map<BucketName, BucketBuffer>();
  /** The number of puts and deletes, including repeated ones for the same key. */
  operations = 0;

  constructor() {
    for (const name of bucketNames) this.buckets.set(name, new BucketBuffer());
  }

  bucket(name: BucketName): BucketBuffer {
    return this.buckets.get(name) as BucketBuffer;
  }

  set(bucket: BucketName, key: Buffer, value: Buffer | undefined): void {
    this.bucket(bucket).set(key, value);
    this.operations++;
  }
}
