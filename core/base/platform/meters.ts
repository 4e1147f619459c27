/**
 * The counters and histograms that a member's components update for /metrics: plain numbers that are cheap to maintain.
 * Their Prometheus names are defined with the metrics in `core/etcd/server`. Durations are in seconds unless noted;
 * bucket bounds are etcd's.
 */
import { Histogram, exponentialBounds } from "./histogram.ts";

/** From a millisecond to eight seconds, which covers most disk operations. */
const disk = (): Histogram => new Histogram(exponentialBounds(0.001, 2, 14));
const long = (count: number): Histogram => new Histogram(exponentialBounds(0.01, 2, count));

export class StoreMeters {
  ranges = 0;
  puts = 0;
  deletes = 0;
  /** write transactions with more than one operation */
  txns = 0;
  /** total size of the keys and values put */
  putBytes = 0;
  /** events delivered to watch streams */
  events = 0;
  /** events waiting to be read from a watch stream */
  pendingEvents = 0;
  compactedKeys = 0;
  /** unix seconds; 0: none since the start */
  lastCompaction = 0;
  /** ms */
  readonly compactionTotal = new Histogram(exponentialBounds(100, 2, 14));
  readonly compactionPause = new Histogram(exponentialBounds(1, 2, 13));
  readonly indexCompaction = new Histogram(exponentialBounds(0.5, 2, 14));
  readonly hashByRevision = long(15);
  readonly hash = long(15);
}

export class LeaseMeters {
  granted = 0;
  revoked = 0;
  renewed = 0;
  expired = 0;
  /** seconds */
  readonly ttl = new Histogram(exponentialBounds(1, 2, 24));
}

export class DiskMeters {
  walBytes = 0;
  readonly walWrite = disk();
  readonly walSync = disk();
  /** duration of the last WAL fsync */
  lastSyncMs = 0;
  readonly commit = disk();
  readonly commitRebalance = disk();
  readonly commitSpill = disk();
  readonly commitWrite = disk();
  readonly defragmentation = new Histogram(exponentialBounds(0.1, 2, 13));
  readonly backendSnapshot = long(17);
  /** defragmentations in progress */
  defragmenting = 0;
  readonly snapMarshalling = disk();
  readonly snapSave = disk();
  readonly snapSync = disk();
  readonly receivedSync = disk();
  readonly receivedSave = new Histogram(exponentialBounds(0.1, 2, 10));
}

/** Durations by request type and outcome. */
class RequestTimes {
  private readonly succeeded = new Map<string, Histogram>();
  private readonly failed = new Map<string, Histogram>();

  constructor(private readonly bounds: readonly number[]) {}

  observe(kind: string, success: boolean, seconds: number): void {
    const byKind = success ? this.succeeded : this.failed;
    let histogram = byKind.get(kind);
    if (histogram === undefined) {
      histogram = new Histogram(this.bounds);
      byKind.set(kind, histogram);
    }
    histogram.observe(seconds);
  }

  *[Symbol.iterator](): IterableIterator<readonly [kind: string, success: string, Histogram]> {
    for (const [kind, histogram] of this.failed) yield [kind, "false", histogram];
    for (const [kind, histogram] of this.succeeded) yield [kind, "true", histogram];
  }
}

export class ServerMeters {
  slowReadIndexes = 0;
  heartbeatFailures = 0;
  learnersPromoted = 0;
  /** by etcd's error message */
  readonly promotionsFailed = new Map<string, number>();
  /** received snapshots being applied */
  applyingSnapshots = 0;
  /** by operation as etcd names it, "LeaseGrant" */
  readonly applied = new RequestTimes(exponentialBounds(0.0001, 2, 20));
  /** time from request to response, by the request's field name in a Raft entry, such as "leaseGrant" */
  readonly requests = new RequestTimes(exponentialBounds(0.001, 2, 14));
  /** ranges read for clients */
  readonly range = new Histogram(exponentialBounds(0.0001, 2, 20));
  readonly rangeFailed = new Histogram(exponentialBounds(0.0001, 2, 20));

  promotionFailed(reason: string): void {
    this.promotionsFailed.set(reason, (this.promotionsFailed.get(reason) ?? 0) + 1);
  }
}

/** Reads and writes of the v2 store, where etcd keeps membership in addition to the database, by etcd's action name. */
export class V2TreeMeters {
  readonly reads = new Map<string, number>();
  readonly writes = new Map<string, number>();

  read(action: "getRecursive", times = 1): void {
    this.reads.set(action, (this.reads.get(action) ?? 0) + times);
  }

  write(action: "create" | "set" | "update" | "delete", times = 1): void {
    if (times > 0) this.writes.set(action, (this.writes.get(action) ?? 0) + times);
  }
}

/** All metrics of one member. */
export class Meters {
  readonly store = new StoreMeters();
  readonly leases = new LeaseMeters();
  readonly disk = new DiskMeters();
  readonly server = new ServerMeters();
  readonly v2Tree = new V2TreeMeters();
}
