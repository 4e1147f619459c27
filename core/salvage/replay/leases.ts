/** Brings a database's leases to the state at the start of a replay, and repairs them from the log. */
import { keyBytes } from "../../etcd/mvcc/key-range.ts";
import { LEASE_TTL_MAX } from "../../etcd/lease/lessor.ts";
import { checkpoint, type Task } from "../../etcd-files/task.ts";
import { changesAlarms, requestOf } from "../log/requests.ts";
import type { Plan } from "../plans.ts";
import type { StateMachine } from "./state-machine.ts";

/** For a lease whose record is lost. It is the default of Kubernetes' events. */
export const ASSUMED_TTL_SECONDS = 3600;

export class Leases {
  /** Leases may be missing, or back after their revocation. */
  areDamaged: boolean;
  /** the leases whose grant or revocation has been replayed */
  readonly seen = new Set<bigint>();
  /** It is not known whether these existed at the entry that is being replayed. */
  private readonly assumed = new Set<bigint>();

  constructor(
    private readonly plan: Plan,
    private readonly machine: StateMachine,
  ) {
    this.areDamaged = plan.base?.tree.buckets.damaged.has("lease") ?? false;
  }

  /** @param orphans the keys whose lease the database lacks */
  async prepare(orphans: ReadonlyMap<string, bigint>, task: Task): Promise<void> {
    const { base, start, history } = this.plan;
    if (base === undefined) return;
    const { lessor } = this.machine;
    const applied = base.tree.metadata.appliedIndex;
    if (this.areDamaged || base.tree.buckets.paged.has("lease"))
      await this.repair(Math.max(applied, start.index), task);
    for (const entry of history.log.entries(start.index + 1, applied)) {
      const { leaseGrant, leaseRevoke } = requestOf(entry) ?? {};
      const id = (leaseGrant ?? leaseRevoke)?.ID;
      if (id === undefined || this.assumed.has(id)) continue;
      this.assumed.add(id);
      if (leaseRevoke !== undefined) this.ensure(id);
    }
    for (const [key, id] of orphans) {
      if (this.ensure(id)) this.areDamaged = true;
      lessor.attach(id, keyBytes(key));
    }
  }

  /** Whether a put with this lease may have another result than it had. */
  isUncertain(id: bigint): boolean {
    if (id === 0n) return false;
    const lease = this.machine.lessor.lookup(id);
    if (lease === undefined) return this.areDamaged && !this.seen.has(id);
    return lease.keys.size === 0 && this.assumed.has(id) && !this.seen.has(id);
  }

  /** @returns whether it was missing */
  ensure(id: bigint, ttl = ASSUMED_TTL_SECONDS): boolean {
    const isMissing = id !== 0n && this.machine.lessor.lookup(id) === undefined;
    if (isMissing) this.machine.lessor.grant(id, ttl);
    return isMissing;
  }

  /** Compares the bucket with the grants and revocations that lead up to `last` without a gap. */
  private async repair(last: number, task: Task): Promise<void> {
    const { log } = this.plan.history;
    const first = log.indexes.find(({ from, to }) => from <= last && last <= to)?.from ?? Infinity;
    const ttls = new Map<bigint, number | undefined>();
    let mayBeRefused = this.plan.base!.tree.metadata.alarms.length > 0;
    for (const entry of log.entries(first)) {
      await checkpoint(task, "comparing", entry.index - first, last - first);
      const request = requestOf(entry);
      if (request === undefined) continue;
      const { leaseGrant, leaseRevoke } = request;
      mayBeRefused ||= changesAlarms(request);
      const id = (leaseGrant ?? leaseRevoke)?.ID;
      if (id === undefined || (leaseGrant?.TTL ?? 0) > LEASE_TTL_MAX) continue;
      if (entry.index <= last) ttls.set(id, leaseGrant?.TTL);
      // etcd 3.4 does not advance its index for a lease, so the database may have this one already.
      else if (!this.areDamaged && this.plan.base!.tree.metadata.appliedTerm === 0) ttls.delete(id);
    }
    if (mayBeRefused && !this.areDamaged) return;
    const { lessor, store } = this.machine;
    for (const [id, ttl] of ttls) {
      if (ttl !== undefined) this.areDamaged = this.ensure(id, ttl) || this.areDamaged;
      else if (lessor.lookup(id)?.keys.size === 0) {
        lessor.revoke(id, store);
        this.areDamaged = true;
      }
    }
  }
}
