/**
 * The v2 part of a database. Our members store v2 keys in the v3 store, so a backup without v3 data consists of this
 * part, updated to the end of the WAL: entries that a running member applied since its last backend commit are only in
 * the WAL.
 */
import { AlarmStore } from "../../../etcd/apply/alarm-store.ts";
import { createApplier } from "../../../etcd/apply/applier.ts";
import { Quota } from "../../../etcd/apply/quota.ts";
import { AuthStore } from "../../../etcd/auth/auth-store.ts";
import { NoTokens } from "../../../etcd/auth/tokens.ts";
import type { Backend, BucketName } from "../../../etcd/backend/backend.ts";
import { Lessor } from "../../../etcd/lease/lessor.ts";
import { Cluster } from "../../../etcd/membership/cluster.ts";
import { openStore } from "../../../etcd/mvcc/store.ts";
import { isV2Key, V2_ACTION_KEY } from "../../../etcd/mvcc/v2-range.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { isOfCluster, requestOf } from "./log.ts";

/** The marker for a write to the v2 tree that is not an event. */
const noEvent = Buffer.from("null");

/** @returns false, without changing anything, if the database has no v2 keys */
export async function keepV2Part(backend: Backend, unapplied: readonly Entry[]): Promise<boolean> {
  if (!holdsV2Keys(backend) && unapplied.every((entry) => requestOf(entry)?.txn === undefined)) return false;
  const lessor = new Lessor({ backend, clock: nodeClock, minTtlSeconds: 1 });
  const store = await openStore({ backend, clock: nodeClock, leases: lessor });
  try {
    const applier = createApplier({
      since37: false,
      store,
      lessor,
      cluster: new Cluster({ clusterId: 0n, localId: 0n, maxLearners: Number.POSITIVE_INFINITY }, backend),
      alarms: new AlarmStore(backend),
      quota: new Quota(-1),
      auth: new AuthStore({ backend, tokens: new NoTokens(), log: () => undefined }),
      backend: () => backend,
    });
    for (const entry of unapplied) {
      const request = requestOf(entry);
      if (request !== undefined && !isOfCluster(request)) applier.apply(request, entry.index, entry.term, true);
    }
    if (!holdsV2Keys(backend)) return false;
    // write at the latest revision, so that v2 indexes continue where they were
    const last = store.write();
    last.put(V2_ACTION_KEY, noEvent, 0n);
    last.end();
  } finally {
    store.close();
    lessor.close();
  }
  const leases = removeOtherKeys(backend);
  removeAll(backend, "lease", (key) => !leases.has(key.readBigInt64BE(0)));
  for (const bucket of ["auth", "authUsers", "authRoles", "alarm"] as const) removeAll(backend, bucket);
  await backend.commit();
  await backend.defragment();
  return true;
}

export function removeAll(
  backend: Backend,
  bucket: BucketName,
  condition: (key: Buffer) => boolean = () => true,
): void {
  for (const { key } of [...backend.entries(bucket)]) if (condition(key)) backend.delete(bucket, key);
}

function holdsV2Keys(backend: Backend): boolean {
  for (const { value } of backend.entries("key")) if (isV2Key(KeyValue.decode(value).key)) return true;
  return false;
}

/** @returns the leases of the remaining keys */
function removeOtherKeys(backend: Backend): ReadonlySet<bigint> {
  const leases = new Set<bigint>();
  for (const { key, value } of backend.entries("key")) {
    const record = KeyValue.decode(value);
    if (!isV2Key(record.key)) backend.delete("key", Buffer.from(key));
    else if (record.lease !== 0n) leases.add(record.lease);
  }
  return leases;
}
