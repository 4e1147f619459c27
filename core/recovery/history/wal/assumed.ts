/** What would be different now if an open request had had the other result. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { EMPTY } from "../../../base/proto/wire.ts";
import { type KeySpan, operationsOf } from "../../data-directory/index.ts";
import type { KeyStates } from "./key-states.ts";

export class Assumed {
  private readonly keys = new Set<string>();
  private hasRange = false;
  /** the leases that may have other keys, and those that may or may not exist */
  private readonly leases = new Set<bigint>();
  private readonly revoked = new Set<bigint>();

  /** @param revision the last one that is certain */
  constructor(
    private readonly states: KeyStates,
    private readonly revision: number,
  ) {}

  /** Call it before a request is applied whose result is assumed, or follows from an assumption. */
  add(request: InternalRaftRequest): void {
    const { states } = this;
    const { puts, deletes } = operationsOf(request);
    const id = request.leaseRevoke?.ID;
    const lease = id === undefined ? undefined : states.lease(id);
    const spans = [...deletes, ...puts.map(spanOf)];
    for (const key of [
      ...spans.flatMap((span) => states.keysIn(span)),
      ...(typeof lease === "object" ? lease.keys : []),
    ]) {
      this.keys.add(key);
      const state = states.get(key);
      if (typeof state === "object" && state.lease !== undefined) this.leases.add(state.lease);
    }
    for (const put of puts) this.leases.add(put.lease);
    if (id !== undefined) this.revoked.add(id);
    this.hasRange ||= deletes.some(({ rangeEnd }) => rangeEnd.length > 0);
  }

  /** Whether the result of a request may depend on the assumptions. */
  affects(request: InternalRaftRequest): boolean {
    const { puts, deletes, compares } = operationsOf(request);
    const isAssumed = (span: KeySpan): boolean =>
      (this.hasRange && span.rangeEnd.length > 0) || this.states.keysIn(span).some((key) => this.keys.has(key));
    const id = request.leaseRevoke?.ID;
    return (
      deletes.some(isAssumed) ||
      compares.some((one) => isAssumed(one) || (one.modRevision ?? one.createRevision ?? 0) > this.revision) ||
      puts.some(
        (put) => this.revoked.has(put.lease) || ((put.ignoreValue || put.ignoreLease) && isAssumed(spanOf(put))),
      ) ||
      (id !== undefined && (this.leases.has(id) || this.revoked.has(id)))
    );
  }
}

const spanOf = ({ key }: { readonly key: Buffer }): KeySpan => ({ key, rangeEnd: EMPTY });
