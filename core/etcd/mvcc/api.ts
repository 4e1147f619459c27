/**
 * The interface of the MVCC store (etcd server/storage/mvcc), implemented in this directory on top of a Backend. It is
 * not reentrant: there is one write transaction at a time, and it is synchronous, because applying an entry must be
 * atomic. Long operations (compaction, hashing, large ranges and large deletions) continue in later event loop turns,
 * invisibly to readers.
 * Range ends are as on the wire: empty = a single key, "\0" = all keys from the key on, otherwise exclusive.
 */
import type { Backend } from "../backend/backend.ts";
import type { Event, KeyValue } from "../../base/proto/gen/mvccpb.ts";

export interface RangeOptions {
  /** 0 = no limit */
  readonly limit: number;
  /** 0 or less = the current revision */
  readonly revision: number;
  readonly countOnly: boolean;
  /** values may be omitted, which avoids database reads where the index has all other fields */
  readonly keysOnly?: boolean;
  /** the caller supports `whenRead` */
  readonly mayWait?: boolean;
}

export interface RangeResult {
  readonly kvs: KeyValue[];
  /** the number of keys in the range, ignoring the limit */
  readonly count: number;
  /** the store's revision at the time of reading */
  readonly revision: number;
  /** Set for a large range: `kvs` is filled later, before the response is sent, and must not be read until then. */
  readonly whenRead?: (use: () => void) => void;
}

export interface ReadView {
  /** revision of the last finished write; 1 for an empty store */
  revision(): number;
  /** -1 until the first compaction */
  compactRevision(): number;
  /**
   * The key-value pairs are shared with other readers and must not be modified. The caller owns the array.
   * @throws EtcdError Compacted | FutureRevision
   */
  range(key: Buffer, rangeEnd: Buffer, options: RangeOptions): RangeResult;
}

/** A list that creates key buffers on demand, because creating a million at once takes a second. */
export interface KeyList {
  readonly length: number;
  at(place: number): Buffer;
}

export interface WriteTransaction extends ReadView {
  /**
   * Key and value are copied.
   * @param lease 0n detaches
   * @returns the revision this transaction will have
   * @throws EtcdError LeaseNotFound, before anything is changed
   */
  put(key: Buffer, value: Buffer, lease: bigint): number;
  deleteRange(key: Buffer, rangeEnd: Buffer): { readonly deleted: number; readonly revision: number };
  /** @param keys existing keys, without duplicates */
  deleteKeys(keys: KeyList): void;
  /**
   * Makes the changes visible and notifies watchers. Must be called exactly once. Without changes, the revision stays
   * the same.
   */
  end(): void;
}

export interface KvHash {
  readonly hash: number;
  readonly revision: number;
  readonly compactRevision: number;
}

export interface WatchRequestOptions {
  readonly key: Buffer;
  readonly rangeEnd: Buffer;
  /** 0: start at the current revision */
  readonly startRevision: number;
  readonly noPut: boolean;
  readonly noDelete: boolean;
  /** whether progress notifications were requested; only reported to the lab, since the store itself sends none */
  readonly progressNotify?: boolean;
}

/** The client of a watch stream, for display. */
export interface WatchClient {
  /** the caller's address; "" for the member's own streams */
  readonly address: string;
  /** the name that the client reports for itself */
  readonly program: string;
}

/** The current state of one watcher. */
export interface WatcherState {
  readonly client: WatchClient;
  /** the stream's sequence number within this store */
  readonly stream: number;
  readonly id: number;
  readonly key: Buffer;
  readonly rangeEnd: Buffer;
  readonly startRevision: number;
  /** the next revision that it needs */
  readonly nextRevision: number;
  readonly synced: boolean;
  readonly eventsSent: number;
  readonly progressNotify: boolean;
  /** creation time, wall clock ms */
  readonly since: number;
}

/** An item of a watch stream: complete revisions for one watcher, or a notice that its revision was compacted. */
export interface WatchNotice {
  readonly watchId: number;
  readonly events: readonly Event[];
  /** the store's revision when the notice was created */
  readonly revision: number;
  /** > 0: the start revision was compacted, and the watcher is canceled */
  readonly compactRevision: number;
}

/** One client's watchers. Buffers are bounded: a slow reader catches up from the backend and loses no events. */
export interface WatchStream {
  /**
   * @param id 0 = choose the next free ID, from 0 up
   * @throws Error "mvcc: duplicate watch ID provided on the WatchStream" | "mvcc: watcher range is empty"
   */
  watch(id: number, options: WatchRequestOptions): number;
  /** false when there is no such watcher */
  cancel(id: number): boolean;
  /** Next notice; undefined when the stream is closed. Only one reader at a time. */
  next(): Promise<WatchNotice | undefined>;
  /** The next notice if one is queued, so that a reader can drain the queue without a promise per notice. */
  take(): WatchNotice | undefined;
  /**
   * For a progress request: the store's revision if all watchers are synced and have reached their start revision, and
   * nothing is queued; otherwise undefined.
   */
  progressAll(): number | undefined;
  /** Like `progressAll`, for one watcher (periodic progress notification). */
  progress(id: number): number | undefined;
  close(): void;
}

/** The part of the lessor that the store uses: which keys are attached to which lease. */
export interface LeaseAttachments {
  /** @throws EtcdError LeaseNotFound */
  attach(lease: bigint, key: Buffer): void;
  detach(lease: bigint, key: Buffer): void;
  leaseOf(key: Buffer): bigint;
}

export interface Store extends ReadView {
  write(): WriteTransaction;
  /**
   * Marks `revision` as compacted immediately, then deletes the superseded records in batches.
   * @returns resolves when the deletion is finished and recorded
   * @throws EtcdError Compacted | FutureRevision
   */
  compact(revision: number): Promise<void>;
  /** @param revision 0 = now. @throws EtcdError Compacted | FutureRevision */
  hashKv(revision: number): Promise<KvHash>;
  watchStream(client?: WatchClient): WatchStream;
  watcherCount(): number;
  /** Up to `most` watchers, unsynced ones first. */
  watchers(most: number): WatcherState[];
  keyCount(): number;
  /** The listener is called synchronously for each finished write transaction that changed something. */
  onChange(listener: (revision: number, events: readonly Event[]) => void): () => void;
  /** Reloads the store after the backend was replaced by a received snapshot. */
  restore(backend: Backend): Promise<void>;
  close(): void;
}
