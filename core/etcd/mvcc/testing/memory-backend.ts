/** An in-memory Backend for tests. It keeps one batch that is never written, and a commit only runs the hook. */
import {
  bucketNames,
  type Backend,
  type BackendSnapshot,
  type BucketName,
  type KeyValuePair,
  type PairVisitor,
} from "../../backend/backend.ts";
import { crc32c } from "../../../base/platform/crc32c.ts";
import { mergedRange } from "../../backend/merged-range.ts";
import { WriteBuffer } from "../../backend/write-buffer.ts";

type CommitHook = (put: (bucket: BucketName, key: Buffer, value: Buffer) => void) => void;

export class MemoryBackend implements Backend {
  readonly path = "memory";
  commits = 0;
  private readonly buckets = new WriteBuffer();
  private hook: CommitHook | undefined = undefined;
  private operations = 0;
  private bytes = 0;

  get(bucket: BucketName, key: Buffer): Buffer | undefined {
    return this.buckets.bucket(bucket).get(key)?.value;
  }

  range(bucket: BucketName, start: Buffer, end: Buffer | undefined, limit: number, bytesMax?: number): KeyValuePair[] {
    return mergedRange(undefined, [this.buckets.bucket(bucket)], start, end, limit, bytesMax);
  }

  entries(bucket: BucketName): IterableIterator<KeyValuePair> {
    return this.range(bucket, Buffer.alloc(0), undefined, 0)[Symbol.iterator]();
  }

  walk(bucket: BucketName, visit: PairVisitor): Promise<void> {
    for (const { key, value } of this.entries(bucket))
      visit(Buffer.concat([key, value]), 0, key.length, key.length + value.length);
    return Promise.resolve();
  }

  put(bucket: BucketName, key: Buffer, value: Buffer): void {
    this.operations++;
    this.bytes += key.length + value.length;
    this.buckets.set(bucket, key, value);
  }

  delete(bucket: BucketName, key: Buffer): void {
    this.operations++;
    this.buckets.set(bucket, key, undefined);
  }

  onCommit(hook: CommitHook): void {
    this.hook = hook;
  }

  commit(): Promise<void> {
    this.hook?.((bucket, key, value) => this.buckets.set(bucket, key, value));
    this.operations = 0;
    this.commits++;
    return Promise.resolve();
  }

  keepTogether(): void {
    // Its commits write nothing.
  }

  pending(): number {
    return this.operations;
  }

  size(): number {
    return this.bytes;
  }

  sizeInUse(): number {
    return this.bytes;
  }

  snapshot(): Promise<BackendSnapshot> {
    return Promise.reject(new Error("a memory backend has no pages to snapshot"));
  }

  defragment(): Promise<void> {
    return Promise.resolve();
  }

  hash(ignore: (bucket: string, key: Buffer) => boolean): Promise<number> {
    let hash = 0;
    for (const name of bucketNames) {
      hash = crc32c(Buffer.from(name), hash);
      for (const { key, value } of this.entries(name)) if (!ignore(name, key)) hash = crc32c(value, crc32c(key, hash));
    }
    return Promise.resolve(hash);
  }

  onFailure(): void {
    // It never fails.
  }

  onCommitted(): void {
    // Its commits are not measured.
  }

  close(): Promise<void> {
    return Promise.resolve();
  }

  /** A second backend with the same content, as after a crash that follows a commit, or a copy to another member. */
  clone(): MemoryBackend {
    const copy = new MemoryBackend();
    for (const name of bucketNames) for (const { key, value } of this.entries(name)) copy.put(name, key, value);
    return copy;
  }
}
