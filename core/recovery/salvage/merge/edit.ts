/** Changes single keys in the database of a finished salvage. */
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { Lease } from "../../../base/proto/gen/leasepb.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import type { Backend } from "../../../etcd/backend/backend.ts";
import { openBackend } from "../../../etcd/backend/open-backend.ts";
import { leaseKey } from "../../../etcd/lease/lease.ts";
import { keyString } from "../../../etcd/mvcc/key-range.ts";
import { encodeRevision } from "../../../etcd/mvcc/revision.ts";
import type { LeafRecord } from "../database/slices.ts";
import { ASSUMED_TTL_SECONDS } from "../replay/leases.ts";
import { BATCH_BYTES } from "../replay/state-machine.ts";

export class ResultEditor {
  private bytes = 0;

  private constructor(private readonly backend: Backend) {}

  static async open(path: string): Promise<ResultEditor> {
    return new ResultEditor(await openBackend(nodeDisk, nodeClock, path, { batchIntervalMs: 60_000 }));
  }

  /** The stored record with this revision and position in its transaction. */
  recordAt({ revision, sub }: Pick<LeafRecord, "revision" | "sub">): Buffer | undefined {
    const get = (deleted: boolean): Buffer | undefined =>
      this.backend.get("key", encodeRevision(revision, sub, deleted));
    return get(false) ?? get(true);
  }

  hasLease(id: bigint): boolean {
    return id === 0n || this.backend.get("lease", leaseKey(id)) !== undefined;
  }

  /** etcd counts a key's versions from its first record, so a key that gets a record from elsewhere loses its history. */
  async removeKeys(keys: ReadonlySet<string>): Promise<void> {
    if (keys.size === 0) return;
    const revisions: Buffer[] = [];
    await this.backend.walk("key", (bytes, keyStart, valueStart, valueEnd) => {
      if (keys.has(keyString(KeyValue.decode(bytes.subarray(valueStart, valueEnd)).key)))
        revisions.push(Buffer.from(bytes.subarray(keyStart, valueStart)));
    });
    for (const revision of revisions) this.backend.delete("key", revision);
  }

  add({ revision, sub, deleted, pair, page, at }: LeafRecord): Promise<void> | undefined {
    const { backend } = this;
    const value = Buffer.from(page.valueAt(at));
    // A guess may have given this revision to another key.
    while (this.recordAt({ revision, sub }) !== undefined) sub++;
    backend.put("key", encodeRevision(revision, sub, deleted), value);
    if (!this.hasLease(pair.lease))
      backend.put(
        "lease",
        leaseKey(pair.lease),
        Lease.encode(Lease.create({ ID: pair.lease, TTL: ASSUMED_TTL_SECONDS })),
      );
    if ((this.bytes += value.length) < BATCH_BYTES) return undefined;
    this.bytes = 0;
    return backend.commit();
  }

  /** Commits the changes. */
  close(): Promise<void> {
    return this.backend.close();
  }
}
