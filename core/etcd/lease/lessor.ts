/**
 * Manages leases (etcd server/lease/lessor.go). Grants and revocations go through the Raft log, so all members have the
 * same leases, but only the leader's clock tracks expiry. The lessor only reports an expired lease; the server then
 * proposes its revocation.
 */
import type { Backend } from "../backend/backend.ts";
import type { LeaseAttachments, Store } from "../mvcc/api.ts";
import { keyBytes, keyString } from "../mvcc/key-range.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { firstSorted } from "../../base/platform/long-lists.ts";
import { LeaseMeters } from "../../base/platform/meters.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import { DueQueue } from "./due-queue.ts";
import { Lease, leaseKey } from "./lease.ts";
import { spreadExpiries } from "./spread-expiries.ts";

/** Seconds; a larger TTL is rejected. */
export const LEASE_TTL_MAX = 9_000_000_000;
const EXPIRY_LOOP_MS = 500;
/** expired leases reported per loop iteration, which is 1000 per second */
const EXPIRED_PER_TURN_MAX = 500;
/** an expired lease that has not been revoked is reported again after this delay */
const EXPIRED_RETRY_MS = 3000;
/** checkpoints per request; each loop iteration proposes at most one request */
const CHECKPOINTS_PER_REQUEST_MAX = 1000;

export interface LessorOptions {
  readonly backend: Backend;
  readonly clock: Clock;
  /** ceil(1.5 x election timeout), seconds */
  readonly minTtlSeconds: number;
  /**
   * Interval for checkpointing the remaining TTL of long leases; undefined: never (feature gate LeaseCheckpoint off).
   */
  readonly checkpointIntervalMs?: number;
  /** Whether checkpoints survive a restart: gate LeaseCheckpointPersist or cluster version >= 3.6. Default: yes. */
  readonly persistCheckpoints?: () => boolean;
  readonly meters?: LeaseMeters;
}

/** A proposed checkpoint: the remaining TTL in seconds, or 0 to clear an earlier checkpoint. */
export interface Checkpoint {
  readonly id: bigint;
  readonly remainingTtlSeconds: number;
}

export interface LeaseTimes {
  readonly grantedTtlSeconds: number;
  /** seconds left; 0 or less while an expired lease waits for its revocation */
  readonly ttlSeconds: number;
  readonly keys: readonly Buffer[];
}

export class Lessor implements LeaseAttachments {
  private leases = new Map<bigint, Lease>();
  private byKey = new Map<string, Lease>();
  private backend: Backend;
  private readonly expiries = new DueQueue<Lease>();
  private readonly checkpoints = new DueQueue<Lease>();
  private leading = false;
  private timer: Timer | undefined = undefined;
  private readonly meters: LeaseMeters;
  private expired: ((ids: readonly bigint[]) => void) | undefined = undefined;
  private checkpointer: ((checkpoints: readonly Checkpoint[]) => Promise<void>) | undefined = undefined;

  constructor(private readonly options: LessorOptions) {
    this.backend = options.backend;
    this.meters = options.meters ?? new LeaseMeters();
    this.load();
  }

  /** Reloads the leases after the backend was replaced. The store then attaches the keys. */
  restore(backend: Backend): void {
    this.backend = backend;
    this.load();
    if (this.leading) this.promote(0);
  }

  /**
   * @param id not 0
   * @throws EtcdError LeaseTtlTooLarge | LeaseExists | LeaseNotFound (id 0, as etcd)
   */
  grant(id: bigint, ttlSeconds: number): Lease {
    if (id === 0n) throw new EtcdError("LeaseNotFound");
    if (ttlSeconds > LEASE_TTL_MAX) throw new EtcdError("LeaseTtlTooLarge");
    if (this.leases.has(id)) throw new EtcdError("LeaseExists");
    const lease = new Lease(id, Math.max(ttlSeconds, this.options.minTtlSeconds), 0);
    this.leases.set(id, lease);
    this.save(lease);
    this.meters.granted++;
    this.meters.ttl.observe(lease.ttlSeconds);
    if (this.leading) {
      lease.refresh(this.now(), 0);
      this.enqueue(lease);
      this.scheduleCheckpoint(lease);
    }
    return lease;
  }

  /**
   * Deletes the lease and its keys, in key order, in one transaction of the store.
   * @returns the store's revision with that transaction
   * @throws EtcdError LeaseNotFound
   */
  revoke(id: bigint, store: Store): number {
    const lease = this.leases.get(id);
    if (lease === undefined) throw new EtcdError("LeaseNotFound");
    const keys = [...lease.keys].sort();
    const transaction = store.write();
    transaction.deleteKeys({ length: keys.length, at: (place) => keyBytes(keys[place]!) });
    this.leases.delete(id);
    this.backend.delete("lease", leaseKey(id));
    transaction.end();
    this.meters.revoked++;
    lease.end("LeaseNotFound");
    this.trim();
    return transaction.revision();
  }

  /**
   * Renews a lease on the leader. An expired lease cannot be renewed: the call waits for its revocation and then fails.
   * @returns the TTL, seconds
   * @throws EtcdError NotLeader (also if leadership is lost while waiting) | LeaseNotFound
   */
  async renew(id: bigint): Promise<number> {
    if (!this.leading) throw new EtcdError("NotLeader");
    const lease = this.leases.get(id);
    if (lease === undefined) throw new EtcdError("LeaseNotFound");
    if (this.isExpired(lease)) await this.revocation(lease);
    if (lease.remainingTtlSeconds > 0) {
      // Propose only if there is a checkpoint to clear, which limits Raft log entries to two per interval.
      await this.checkpointer?.([{ id, remainingTtlSeconds: 0 }]);
      if (!this.leading) throw new EtcdError("NotLeader");
      if (this.leases.get(id) !== lease) throw new EtcdError("LeaseNotFound");
    }
    lease.refresh(this.now(), 0);
    this.enqueue(lease);
    this.meters.renewed++;
    return lease.ttlSeconds;
  }

  /** Applies a checkpoint, which the next promotion starts from. Unknown leases are ignored. */
  checkpoint(id: bigint, remainingTtlSeconds: number): void {
    const lease = this.leases.get(id);
    if (lease === undefined) return;
    lease.remainingTtlSeconds = remainingTtlSeconds;
    if (this.options.persistCheckpoints?.() ?? true) this.save(lease);
    if (this.leading) this.scheduleCheckpoint(lease);
  }

  lookup(id: bigint): Lease | undefined {
    return this.leases.get(id);
  }

  /** Lease IDs, soonest expiry first, as LeaseLeases lists them. */
  list(): bigint[] {
    const nowMs = this.now();
    return [...this.leases.values()].sort((a, b) => a.leftMs(nowMs) - b.leftMs(nowMs) || 0).map((lease) => lease.id);
  }

  /**
   * Up to `most` leases, soonest expiry first, each with its first `keysMost` keys in order. `leftMs` is infinite
   * except on the leader.
   */
  soonest(
    most: number,
    keysMost: number,
  ): {
    readonly id: bigint;
    readonly grantedTtlSeconds: number;
    readonly leftMs: number;
    readonly keys: readonly Buffer[];
    readonly keyCount: number;
  }[] {
    const nowMs = this.now();
    const leases = firstSorted(this.leases.values(), most, (a, b) => a.leftMs(nowMs) - b.leftMs(nowMs) || 0);
    return leases.map((lease) => ({
      id: lease.id,
      grantedTtlSeconds: lease.ttlSeconds,
      leftMs: lease.leftMs(nowMs),
      keys: firstSorted(lease.keys, keysMost, (a, b) => (a < b ? -1 : 1)).map(keyBytes),
      keyCount: lease.keys.size,
    }));
  }

  /** The result of TimeToLive on the leader; undefined if there is no such lease. */
  timeToLive(id: bigint, withKeys: boolean): LeaseTimes | undefined {
    const lease = this.leases.get(id);
    if (lease === undefined) return undefined;
    const leftMs = lease.leftMs(this.now());
    return {
      grantedTtlSeconds: lease.ttlSeconds,
      // `|| 0` avoids negative zero.
      ttlSeconds: Number.isFinite(leftMs) ? Math.trunc(leftMs / 1000) || 0 : lease.ttlSeconds,
      keys: withKeys ? [...lease.keys].sort().map(keyBytes) : [],
    };
  }

  /**
   * Starts tracking expiry on this member. `extendMs` is the election timeout, during which clients could not renew.
   */
  promote(extendMs: number): void {
    this.leading = true;
    this.checkpoints.clear();
    const nowMs = this.now();
    for (const lease of this.leases.values()) lease.refresh(nowMs, extendMs);
    spreadExpiries([...this.leases.values()], nowMs, extendMs);
    this.queueAll();
    for (const lease of this.leases.values()) this.scheduleCheckpoint(lease);
    this.timer ??= this.options.clock.after(EXPIRY_LOOP_MS, () => this.turn());
  }

  /** Stops tracking expiry on this member. */
  demote(): void {
    if (!this.leading) return;
    this.leading = false;
    this.timer?.cancel();
    this.timer = undefined;
    this.expiries.clear();
    this.checkpoints.clear();
    for (const lease of this.leases.values()) {
      lease.expiresAtMs = Number.POSITIVE_INFINITY;
      lease.queuedAtMs = Number.POSITIVE_INFINITY;
      lease.end("NotLeader");
    }
  }

  get isLeading(): boolean {
    return this.leading;
  }

  get count(): number {
    return this.leases.size;
  }

  /**
   * Sets the listener for expired leases. It gets at most 500 at a time, and each again after 3 s until it is revoked.
   */
  onExpired(listener: (ids: readonly bigint[]) => void): void {
    this.expired = listener;
  }

  /** Sets the function that proposes checkpoints. It resolves when this member has applied them. */
  onCheckpoint(listener: (checkpoints: readonly Checkpoint[]) => Promise<void>): void {
    this.checkpointer = listener;
  }

  close(): void {
    this.demote();
  }

  attach(id: bigint, key: Buffer): void {
    const lease = this.leases.get(id);
    if (lease === undefined) throw new EtcdError("LeaseNotFound");
    const name = keyString(key);
    const before = this.byKey.get(name);
    if (before !== undefined && before !== lease) before.keys.delete(name);
    this.byKey.set(name, lease);
    lease.keys.add(name);
  }

  detach(id: bigint, key: Buffer): void {
    const name = keyString(key);
    this.leases.get(id)?.keys.delete(name);
    if (this.byKey.get(name)?.id === id) this.byKey.delete(name);
  }

  leaseOf(key: Buffer): bigint {
    if (this.byKey.size === 0) return 0n;
    return this.byKey.get(keyString(key))?.id ?? 0n;
  }

  private load(): void {
    for (const lease of this.leases.values()) lease.end("LeaseNotFound");
    this.leases = new Map();
    this.byKey = new Map();
    for (const { value } of this.backend.entries("lease")) {
      const lease = Lease.decode(value);
      // The record may have been written with a shorter election timeout.
      const ttl = Math.max(lease.ttlSeconds, this.options.minTtlSeconds);
      this.leases.set(lease.id, ttl === lease.ttlSeconds ? lease : new Lease(lease.id, ttl, lease.remainingTtlSeconds));
    }
  }

  private save(lease: Lease): void {
    this.backend.put("lease", leaseKey(lease.id), lease.encode());
  }

  private enqueue(lease: Lease): void {
    // A later expiry is requeued when the earlier entry becomes due.
    if (lease.queuedAtMs > lease.expiresAtMs) this.requeue(lease, lease.expiresAtMs);
  }

  /** Rebuilds the expiry queue. */
  private queueAll(): void {
    this.expiries.clear();
    for (const lease of this.leases.values()) this.requeue(lease, lease.expiresAtMs);
  }

  /** Entries of revoked leases stay queued until they are due. Rebuilds the queue once they are the majority. */
  private trim(): void {
    if (this.leading && this.expiries.size > 2 * this.leases.size + 1000) this.queueAll();
  }

  private revocation(lease: Lease): Promise<never> {
    return new Promise((_, reject) => lease.onEnd(reject));
  }

  private scheduleCheckpoint(lease: Lease): void {
    const interval = this.options.checkpointIntervalMs;
    if (interval === undefined || lease.renewedTtlSeconds * 1000 <= interval) return;
    this.checkpoints.push(this.now() + interval, lease);
  }

  private turn(): void {
    this.timer = this.options.clock.after(EXPIRY_LOOP_MS, () => this.turn());
    const expired = this.takeExpired();
    if (expired.length > 0) this.expired?.(expired);
    this.proposeCheckpoints();
  }

  private proposeCheckpoints(): void {
    const checkpoints = this.takeCheckpoints();
    if (checkpoints.length === 0 || this.checkpointer === undefined) return;
    this.checkpointer(checkpoints).catch(() => {
      // The proposal failed (no leader, or too many requests): retry in the next interval.
      for (const { id } of checkpoints) {
        const lease = this.leases.get(id);
        if (lease !== undefined && this.leading) this.scheduleCheckpoint(lease);
      }
    });
  }

  private takeExpired(): bigint[] {
    const nowMs = this.now();
    const ids: bigint[] = [];
    while (ids.length < EXPIRED_PER_TURN_MAX) {
      const lease = this.expiries.takeDue(nowMs);
      if (lease === undefined) break;
      if (this.leases.get(lease.id) !== lease) continue;
      lease.queuedAtMs = Number.POSITIVE_INFINITY;
      if (!this.isExpired(lease)) {
        this.requeue(lease, lease.expiresAtMs);
        continue;
      }
      ids.push(lease.id);
      this.requeue(lease, nowMs + EXPIRED_RETRY_MS);
    }
    return ids;
  }

  private requeue(lease: Lease, dueMs: number): void {
    lease.queuedAtMs = dueMs;
    this.expiries.push(dueMs, lease);
  }

  private takeCheckpoints(): Checkpoint[] {
    const nowMs = this.now();
    const checkpoints: Checkpoint[] = [];
    while (checkpoints.length < CHECKPOINTS_PER_REQUEST_MAX) {
      const lease = this.checkpoints.takeDue(nowMs);
      if (lease === undefined) break;
      if (this.leases.get(lease.id) !== lease || this.isExpired(lease)) continue;
      const remainingTtlSeconds = Math.ceil(lease.leftMs(nowMs) / 1000);
      if (remainingTtlSeconds < lease.ttlSeconds) checkpoints.push({ id: lease.id, remainingTtlSeconds });
    }
    return checkpoints;
  }

  private isExpired(lease: Lease): boolean {
    return lease.expiresAtMs <= this.now();
  }

  private now(): number {
    return this.options.clock.monotonic();
  }
}
