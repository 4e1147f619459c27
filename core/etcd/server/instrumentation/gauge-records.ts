/**
 * Builds the telemetry records that the member sends once a second: measurements, watchers and leases. Their size is
 * bounded.
 */
import type { Histogram } from "../../../base/platform/histogram.ts";
import type { MetersRecord, WatchingRecord } from "../../../base/probe/records.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import type { MemberParts } from "../member-parts.ts";

const WATCHERS_MAX = 256;
const LEASES_MAX = 256;
const LEASE_KEYS_MAX = 16;
/** keys are truncated to this length */
const KEY_BYTES_MAX = 512;

export function metersRecord({ state, proposals, meters, transport, telemetry, status }: MemberParts): MetersRecord {
  const roundTrip: Record<string, readonly [number, number]> = {};
  for (const [id, histogram] of transport.counters().roundTripSeconds) roundTrip[id] = totals(histogram);
  return {
    kind: "meters",
    at: telemetry.now(),
    fsync: totals(meters.disk.walSync),
    backendCommit: totals(meters.disk.commit),
    roundTrip,
    committed: status.committed,
    pending: proposals.pending,
    dbSize: state.backend.size(),
    dbSizeInUse: state.backend.sizeInUse(),
    residentBytes: process.memoryUsage.rss(),
  };
}

/** Count, and sum in ms. */
function totals({ count, sum }: Histogram): readonly [number, number] {
  return [count, sum * 1000];
}

export function watchingRecord({ state, telemetry }: MemberParts): WatchingRecord {
  const { store, lessor } = state;
  return {
    kind: "watching",
    at: telemetry.now(),
    revision: store.revision(),
    watchers: store.watchers(WATCHERS_MAX).map(({ client, key, rangeEnd, ...watcher }) => ({
      ...watcher,
      client: client.address,
      program: client.program.slice(0, 100),
      key: shown(key),
      rangeEnd: shown(rangeEnd),
    })),
    watcherCount: store.watcherCount(),
    streamCount: store.watchStreamCount(),
    timesLeases: lessor.isLeading,
    leases: lessor.soonest(LEASES_MAX, LEASE_KEYS_MAX).map((lease) => ({
      id: idHex(lease.id),
      grantedSeconds: lease.grantedTtlSeconds,
      leftMs: Number.isFinite(lease.leftMs) ? Math.max(0, Math.round(lease.leftMs)) : -1,
      keys: lease.keys.map(shown),
      keyCount: lease.keyCount,
    })),
    leaseCount: lessor.count,
  };
}

function shown(key: Buffer): string {
  return key.subarray(0, KEY_BYTES_MAX).toString("base64");
}
