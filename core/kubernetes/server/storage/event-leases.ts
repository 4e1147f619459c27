/**
 * etcd leases for objects with a TTL, mainly Events (apiserver pkg/storage/etcd3/lease_manager.go). One lease is reused
 * for a short period, so that thousands of events do not need thousands of leases.
 */
import type { Client } from "../../../etcd/client/index.ts";
import type { Clock } from "../../../base/platform/clock.ts";

/** A lease lasts 5% longer than its objects' TTL, up to a maximum in seconds. */
const REUSE_SHARE = 0.05;
const CALL_MS = 10_000;

export interface LeaseReuse {
  /** --lease-reuse-duration-seconds: how long one lease is reused for new objects */
  readonly seconds: number;
  /** the maximum number of objects per lease */
  readonly objects: number;
}

export class EventLeases {
  /** by TTL, which differs between Events and API server leases */
  private readonly last = new Map<number, { readonly id: Promise<bigint>; readonly until: number; objects: number }>();

  constructor(
    private readonly client: Pick<Client, "leaseGrant">,
    private readonly clock: Clock,
    private readonly reuse: LeaseReuse = { seconds: 60, objects: 1000 },
  ) {}

  /** @param ttl s. @throws StatusError */
  lease(ttl: number): Promise<bigint> {
    const extra = Math.floor(Math.min(REUSE_SHARE * ttl, this.reuse.seconds));
    const now = this.clock.now();
    const last = this.last.get(ttl);
    if (last !== undefined && now < last.until && last.objects < this.reuse.objects) {
      last.objects++;
      return last.id;
    }
    const id = this.client.leaseGrant({ TTL: ttl + extra }, { timeoutMs: CALL_MS }).then((answer) => answer.ID);
    const next = { id, until: now + extra * 1000, objects: 1 };
    this.last.set(ttl, next);
    id.catch(() => {
      if (this.last.get(ttl) === next) this.last.delete(ttl);
    });
    return id;
  }
}
