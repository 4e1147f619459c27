/**
 * The minimal storage interface of an API server: keys and values at revisions, single-key transactions, and watches.
 * It is implemented by etcd (etcd-store.ts), and by an in-memory store in tests.
 */

export interface KeyValue {
  readonly key: string;
  readonly value: Buffer;
  readonly modRevision: number;
}

export interface Page {
  readonly items: readonly KeyValue[];
  /** the number of keys in the whole range */
  readonly count: number;
  /** more keys follow the last one */
  readonly more: boolean;
  /** the store's revision at the time of the response */
  readonly revision: number;
}

export type Written =
  | { readonly done: true; readonly revision: number }
  /** the key had a different revision; `current` is its present value */
  | { readonly done: false; readonly current: KeyValue | undefined; readonly revision: number };

export interface KeyEvent {
  readonly type: "put" | "delete";
  readonly key: string;
  /** empty for a delete */
  readonly value: Buffer;
  /** the value before this event, if any */
  readonly previous: KeyValue | undefined;
  readonly created: boolean;
  readonly revision: number;
}

export interface KeyWatchListener {
  /** all events of one response, in order */
  events(events: readonly KeyEvent[]): void;
  /** all events up to this revision have been delivered */
  progress(revision: number): void;
  /** the watch has closed */
  failed(error: StoreError): void;
}

/** A failed store operation. "compacted" and "future" refer to the requested revision. */
export class StoreError extends Error {
  override readonly name = "StoreError";
  constructor(
    readonly code: "compacted" | "future" | "unavailable" | "other",
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** etcd did not respond in time. A write may still be applied. */
export class StoreTimeout extends StoreError {
  constructor(message: string, options?: ErrorOptions) {
    super("unavailable", message, options);
  }
}

export interface KeyValueStore {
  /** One key, linearizable. @throws StoreError */
  get(key: string): Promise<{ readonly found: KeyValue | undefined; readonly revision: number }>;
  /**
   * Keys from `start` up to `end`, in order. @param limit 0 for all @param revision 0 for the current one @throws
   * StoreError
   */
  range(start: string, end: string, limit: number, revision: number): Promise<Page>;
  /**
   * Puts if the key is at that revision; 0 requires that it does not exist. @param ttl in seconds; 0 for none @throws
   * StoreError
   */
  put(key: string, atRevision: number, value: Buffer, ttl: number): Promise<Written>;
  /** Deletes if the key is at that revision. @throws StoreError */
  delete(key: string, atRevision: number): Promise<Written>;
  /** Events of all keys with this prefix, from that revision on. */
  watch(prefix: string, fromRevision: number, listener: KeyWatchListener): { cancel(): void };
  /** Requests a progress notification for the watches of this prefix. */
  askProgress(prefix: string): void;
}

/** The range end for a prefix that ends in "/". */
export function endOf(prefix: string): string {
  return `${prefix.slice(0, -1)}${String.fromCharCode(prefix.charCodeAt(prefix.length - 1) + 1)}`;
}
