/**
 * The backend: one bbolt database with batched writes (etcd server/storage/backend). Writes go to a buffer that reads
 * see immediately. A batch is committed every `batchIntervalMs`, at `batchLimit` operations, or on demand. The next
 * batch accumulates while one is being written, so the event loop never waits for fsync.
 * This module does not guarantee durability: uncommitted writes are replayed from the WAL, starting after the
 * consistent index, which the commit hook writes in the same transaction as the data.
 */

import type { DiskMeters } from "../../base/platform/meters.ts";

/** Buckets of a 3.6 member, in byte order. */
export const bucketNames = [
  "alarm",
  "auth",
  "authRoles",
  "authUsers",
  "cluster",
  "key",
  "lease",
  "members",
  "members_removed",
  "meta",
] as const;
export type BucketName = (typeof bucketNames)[number];

export interface KeyValuePair {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** Receives the offsets of a key-value pair in `bytes`; the value directly follows the key. */
export type PairVisitor = (bytes: Buffer, keyStart: number, valueStart: number, valueEnd: number) => void;

export interface BackendReader {
  /** The current value, including buffered writes; undefined if absent. The buffer must not be modified. */
  get(bucket: BucketName, key: Buffer): Buffer | undefined;
  /**
   * Pairs with start <= key < end in byte order.
   * @param end undefined: to the end of the bucket
   * @param limit 0: no limit
   * @param bytesMax stop after the pair that brings the total value size to this limit
   */
  range(bucket: BucketName, start: Buffer, end: Buffer | undefined, limit: number, bytesMax?: number): KeyValuePair[];
  /** Walks a whole bucket in byte order without holding it in memory. */
  entries(bucket: BucketName): IterableIterator<KeyValuePair>;
}

/** A consistent copy of the database as of one commit, for `snapshot save` and for sending to a follower. */
export interface BackendSnapshot {
  /** bytes that `read` will yield: a hot copy, a whole number of pages, without the SHA-256 trailer */
  readonly size: number;
  /**
   * @param scratch buffers that are reused round-robin, so a chunk is valid until its buffer is reused; if absent, each
   *   chunk gets a new buffer
   */
  read(scratch?: readonly Buffer[]): AsyncIterable<Buffer>;
  /** Releases the snapshot's pages. Must be called. */
  release(): void;
}

export interface Backend extends BackendReader {
  readonly path: string;
  /** Like `entries`, but for millions of pairs: allocates no buffer per pair and yields to the event loop. */
  walk(bucket: BucketName, visit: PairVisitor): Promise<void>;
  put(bucket: BucketName, key: Buffer, value: Buffer): void;
  delete(bucket: BucketName, key: Buffer): void;
  /**
   * Sets the single commit hook (the server does). It runs in every commit, and its puts become part of that commit.
   */
  onCommit(hook: (put: (bucket: BucketName, key: Buffer, value: Buffer) => void) => void): void;
  /** Resolves when everything put before the call is durable. @throws DiskError: the member must stop */
  commit(): Promise<void>;
  /**
   * Delays commits until `work` completes, so that writes spread over several event loop turns are committed
   * atomically. If `work` fails, nothing more is committed.
   */
  keepTogether(work: Promise<void>): void;
  /** The number of operations that are not yet durable. */
  pending(): number;
  /** `size`: bytes of all pages ever used (hwm * page size). `sizeInUse`: the same without free pages. */
  size(): number;
  sizeInUse(): number;
  snapshot(): Promise<BackendSnapshot>;
  /** Rewrites the file without free pages (snap/db.tmp.*, then rename), while serving reads from the old one. */
  defragment(): Promise<void>;
  /** CRC-32C over all buckets, names, keys and values in byte order, minus `ignore(bucket, key)`. */
  hash(ignore: (bucket: string, key: Buffer) => boolean): Promise<number>;
  /** The listener is called once when a commit fails on disk; nothing is committed after that. */
  onFailure(listener: (error: Error) => void): void;
  /** Reports the duration of each commit, for metrics and telemetry. */
  onCommitted(listener: (durationSeconds: number, operations: number) => void): void;
  close(): Promise<void>;
}

export interface BackendOptions {
  /** the commit interval; default 100 */
  readonly batchIntervalMs?: number;
  /** default 10000 */
  readonly batchLimit?: number;
  readonly meters?: DiskMeters;
  readonly readOnly?: boolean;
  /** bytes of pages kept in memory; default 4 MiB */
  readonly pageCacheBytes?: number;
}
