/**
 * Thresholds at which members split work into batches, drop messages or evict from caches. No simulated cluster is
 * large enough to reach them, so the bundler turns these constants into variables that a scenario can lower.
 */

/** By file under core/etcd: small values with which the code must still be correct. */
export const thresholds: Readonly<Record<string, Readonly<Record<string, readonly number[]>>>> = {
  "backend/defragment.ts": {
    PAIRS_PER_TRANSACTION: [7, 40],
    PAIRS_PER_TURN: [1, 5],
    BYTES_PER_TRANSACTION: [2000],
    BYTES_PER_TURN: [300],
  },
  "backend/hot-copy.ts": { CHUNK_BYTES: [8192] },
  "backend/open-backend.ts": {
    TURN_MS: [0],
    WRITES_PER_CLOCK_CHECK: [1, 5],
    BYTES_PER_TURN: [1, 1000],
    ENTRIES_AHEAD: [1, 2],
  },
  "bbolt/database.ts": { DEFAULT_CACHE_BYTES: [1, 16_384], SMALL_COMMIT_PAGES: [0], WRITE_GROUP: [1] },
  "bbolt/reachability.ts": { READ_BYTES: [8192], SPOT_BYTES: [0] },
  "bbolt/transaction.ts": { NODES_PER_TURN: [1] },
  "lease/lessor.ts": { EXPIRED_PER_TURN_MAX: [1] },
  "mvcc/hash-kv.ts": { RECORDS_PER_TURN: [3, 20], BYTES_PER_TURN: [200, 1000] },
  "mvcc/keys/recent-key-changes.ts": { KEY_CHANGES_KEPT: [1, 8] },
  "mvcc/record-slab.ts": { OWN_BUFFER_BYTES: [0] },
  "mvcc/revision.ts": { SUBS: [1] },
  "mvcc/store.ts": { VALUE_CACHE_BYTES: [0, 1500] },
  "mvcc/unread-records.ts": { RECORDS_PER_TURN: [1, 3], BYTES_PER_TURN: [1, 100], MAINS: [4] },
  "mvcc/watch-hub.ts": {
    CATCH_UP_WATCHERS_MAX: [1],
    CATCH_UP_RECORDS_MAX: [1, 5],
    CATCH_UP_BYTES_MAX: [1, 150],
    RECORDS_PER_READ: [1, 3],
  },
  "mvcc/watch-stream.ts": { QUEUE_NOTICES_MAX: [1, 3], JOINED_BYTES_MAX: [0, 20] },
  "mvcc/write-transaction.ts": { DELETES_PER_TURN: [1, 1, 2] },
  "peer/peer-context.ts": { STREAM_QUEUE_MAX: [3, 8], PIPELINE_QUEUE_MAX: [2] },
  "peer/receive-queue.ts": { QUEUE_MAX: [3, 8] },
  "peer/stream-writer.ts": { WRITE_BYTES_MAX: [1], GATHER_BYTES_MAX: [0] },
  "server/consensus/apply-loop.ts": { STRETCH_MS: [-1] },
  "server/consensus/raft-loop.ts": { PROPOSAL_BYTES: [1] },
  "server/storage/snapshots.ts": {
    MEMORY_EVERY: [3],
    HOLD_AFTER_SEND_MS: [1, 500],
    PURGE_EVERY_MS: [50, 400],
    CATCHUP_BYTES_MAX: [1],
  },
  "server/start-member.ts": { MAX_SIZE_PER_MSG: [1, 200], MAX_INFLIGHT_MSGS: [1, 4] },
  "wal/record-decoder.ts": { CHUNK_BYTES: [1, 700] },
  "wal/record-encoder.ts": { SLAB_BYTES: [128, 1024] },
  "wal/repair.ts": { COPY_BYTES: [512] },
  "wal/wal.ts": { UNSYNCED_BYTES_MAX: [1], QUICK_BYTES: [0] },
};

/** Without a value, restores the product's default. */
type Setter = (value?: number) => void;
const setters = ((globalThis as { thresholdSetters?: Map<string, Setter> }).thresholdSetters ??= new Map());

/** For the bundler. @throws Error if a constant no longer exists */
export function withThresholds(path: string, source: string): string {
  const file = Object.keys(thresholds).find((one) => path.endsWith(`/core/etcd/${one}`));
  if (file === undefined) return source;
  return Object.keys(thresholds[file]!).reduce((text, name) => {
    const [line, exported = "", own] = new RegExp(`^(export )?const ${name} = (.*);$`, "m").exec(text) ?? [];
    if (line === undefined) throw new Error(`${file} has no constant ${name}`);
    return text.replace(
      line,
      `${exported}let ${name} = ${own}; (globalThis.thresholdSetters ??= new Map()).set("${file} ${name}", (to = ${own}) => (${name} = to));`,
    );
  }, source);
}

export function setThreshold(file: string, name: string, value: number): void {
  setters.get(`${file} ${name}`)!(value);
}

export function resetThresholds(): void {
  for (const set of setters.values()) set();
}
