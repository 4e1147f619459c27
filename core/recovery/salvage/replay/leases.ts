/** Brings a database's leases to the state at the start of a replay. */
import { keyBytes } from "../../../etcd/mvcc/key-range.ts";
import { requestOf } from "../../data-directory/index.ts";
import type { Plan } from "../plans.ts";
import type { StateMachine } from "./state-machine.ts";

/** For a lease whose record is lost. It is the default of Kubernetes' events. */
export const ASSUMED_TTL_SECONDS = 3600;

export class Leases {
  /** the leases whose grant or revocation has been replayed */
  readonly seen = new Set<bigint>();
  /** It is not known whether these existed at the entry that is being replayed. */
  private readonly assumed = new Set<bigint>();

  constructor(
    private readonly plan: Plan,
    private readonly machine: StateMachine,
    /** Leases may be missing, or back after their revocation. */
    public areDamaged: boolean,
  ) {}

  /** @param orphans the keys whose lease the database lacks */
  prepare(orphans: ReadonlyMap<string, bigint>): void {
    const { base, start, history } = this.plan;
    if (base === undefined) return;
    const { lessor } = this.machine;
    const applied = base.tree.metadata.appliedIndex;
    for (const entry of history.log.entriesWithDropped(start.index + 1, applied)) {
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
  ensure(id: bigint): boolean {
    const isMissing = id !== 0n && this.machine.lessor.lookup(id) === undefined;
    if (isMissing) this.machine.lessor.grant(id, ASSUMED_TTL_SECONDS);
    return isMissing;
  }
}
