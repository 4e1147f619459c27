/** One lease: its TTL and its attached keys. Times are milliseconds on the monotonic clock. */
import { EtcdError, type EtcdErrorName } from "../../base/proto/errors.ts";
import { Lease as LeaseRecord } from "../../base/proto/gen/leasepb.ts";

export class Lease {
  /** attached keys, as latin1 strings */
  readonly keys = new Set<string>();
  /** expiry time; infinite except on the leader */
  expiresAtMs = Number.POSITIVE_INFINITY;
  /** due time of its entry in the expiry queue, which prevents duplicate entries */
  queuedAtMs = Number.POSITIVE_INFINITY;
  /** callbacks waiting for its revocation */
  private waiters: ((reason: Error) => void)[] = [];

  constructor(
    readonly id: bigint,
    /** as granted, seconds */
    readonly ttlSeconds: number,
    /** remaining TTL at the last checkpoint, seconds; 0: no checkpoint, so the full TTL applies */
    public remainingTtlSeconds: number,
  ) {}

  static decode(value: Buffer): Lease {
    const record = LeaseRecord.decode(value);
    return new Lease(record.ID, record.TTL, record.remainingTTL);
  }

  encode(): Buffer {
    return LeaseRecord.encode({ ID: this.id, TTL: this.ttlSeconds, remainingTTL: this.remainingTtlSeconds });
  }

  /** The TTL in seconds that a refresh starts from. */
  get renewedTtlSeconds(): number {
    return this.remainingTtlSeconds > 0 ? this.remainingTtlSeconds : this.ttlSeconds;
  }

  refresh(nowMs: number, extendMs: number): void {
    this.expiresAtMs = nowMs + extendMs + this.renewedTtlSeconds * 1000;
  }

  /** Calls `waiter` once when the lease is revoked, or when this member can no longer revoke it. */
  onEnd(waiter: (reason: Error) => void): void {
    this.waiters.push(waiter);
  }

  /**
   * @param reason an error name, not an Error: creating one for each of many leases could outlast the election timeout
   */
  end(reason: EtcdErrorName): void {
    for (const waiter of this.waiters.splice(0)) waiter(new EtcdError(reason));
  }

  leftMs(nowMs: number): number {
    return this.expiresAtMs - nowMs;
  }
}

/** The key of a lease's record: its ID as 8 big-endian bytes. */
export function leaseKey(id: bigint): Buffer {
  const key = Buffer.allocUnsafe(8);
  key.writeBigInt64BE(id);
  return key;
}
