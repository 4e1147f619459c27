/**
 * Tracks pending proposals (etcd server/etcdserver/v3_server.go, processInternalRaftRequestOnce). Each request is
 * proposed with an ID and waited for until this member has applied it. Canceling a call does not undo a request that
 * Raft has accepted; a request that is still waiting for a leader is never proposed.
 */
import { AscendingMap } from "../../../base/platform/ascending-map.ts";
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import type { ServerMeters } from "../../../base/platform/meters.ts";
import type { AuthInfo } from "../../auth/tokens.ts";
import { Code, EtcdError, StatusError } from "../../../base/proto/errors.ts";
import { ConfChange, type Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { type Caller, type Proposal, ProposalQueueFull, type RaftLoop } from "./raft-loop.ts";
import { encodeRequest, kindOf } from "./encode-request.ts";
import { type RequestIds, sequenceOf } from "./request-ids.ts";
import { type Telemetry, describeRequest } from "../instrumentation/telemetry.ts";

/** New requests are rejected while more than this many committed entries are not applied. */
const GAP_MAX = 5000;
/** The limit for prioritized lease revocations: leases that cannot expire keep their keys, which adds to the load. */
const PRIORITY_GAP_MAX = 2 * GAP_MAX;
/**
 * Interval of the timeout sweep while requests are pending, ms. Timeouts need not be exact, so one timer serves all.
 */
const SWEEP_MS = 250;

export interface ProposalsParts {
  readonly ids: RequestIds;
  readonly clock: Clock;
  readonly telemetry: Telemetry;
  readonly meters: ServerMeters;
  readonly timeoutMs: number;
  /** the feature gate PriorityRequest */
  readonly revocationsFirst: boolean;
  readonly maxRequestBytes: number;
  /** committed minus applied */
  readonly gap: () => number;
  /** the error for a request that started at `begun` (monotonic ms) and timed out */
  readonly timeoutError: (begun: number) => EtcdError;
}

/**
 * A request waiting for its entry to be applied. Every put allocates one, so it is a single object without closures of
 * its own.
 */
class Waiter<T> implements Proposal {
  constructor(
    private readonly proposals: Proposals<T>,
    readonly id: bigint,
    readonly entry: Entry,
    /** such as "leaseGrant"; undefined for a configuration change */
    readonly kind: string | undefined,
    readonly caller: Caller | undefined,
    /** monotonic ms */
    readonly begun: number,
    readonly traced: string | undefined,
    readonly resolve: (value: T) => void,
    readonly reject: (error: Error) => void,
  ) {}

  dropped(error: Error): void {
    this.proposals.fail(this.id, error);
  }
}

/** @typeParam T the result of applying an entry */
export class Proposals<T> {
  /** keyed by the sequence part of the request ID */
  private readonly waiters = new AscendingMap<Waiter<T>>();
  private sweep: Timer | undefined;
  private stopped = false;
  private loop: RaftLoop | undefined;
  /** proposals rejected or timed out, for metrics */
  failed = 0;

  constructor(private readonly parts: ProposalsParts) {}

  start(loop: RaftLoop): void {
    this.loop = loop;
  }

  get pending(): number {
    return this.waiters.size;
  }

  /**
   * @param info the authenticated user; undefined if there is none or auth is disabled
   * @param caller the waiting call; undefined for the member's internal requests
   * @returns the result of applying the entry on this member
   * @throws EtcdError TooManyRequests, RequestTooLarge, Stopped or a timeout; StatusError DeadlineExceeded if no leader
   *   was elected in time; RaftError "raft proposal dropped"
   */
  propose(request: Partial<InternalRaftRequest>, info?: AuthInfo, caller?: Caller): Promise<T> {
    const { parts } = this;
    if (this.stopped || this.loop === undefined) return Promise.reject(new EtcdError("Stopped"));
    const kind = kindOf(request);
    if (parts.gap() > (parts.revocationsFirst && kind === "leaseRevoke" ? PRIORITY_GAP_MAX : GAP_MAX))
      return Promise.reject(new EtcdError("TooManyRequests"));
    const id = parts.ids.next();
    const data = encodeRequest({ ID: id, username: info?.username ?? "", authRevision: info?.revision ?? 0 }, request);
    if (data.length > parts.maxRequestBytes) return Promise.reject(new EtcdError("RequestTooLarge"));
    let traced: string | undefined;
    if (parts.telemetry.wantsRequest()) {
      const { operation, key } = describeRequest(request);
      traced = `${operation} ${key}`;
      parts.telemetry.request("received", id, operation, key);
    }
    return this.enter(id, EntryType.EntryNormal, data, kind, traced, caller);
  }

  /** Only the caller's deadline limits the wait (server.go, configure). */
  proposeConfChange(change: ConfChange, caller: Caller): Promise<T> {
    const id = this.parts.ids.next();
    return this.enter(
      id,
      EntryType.EntryConfChange,
      ConfChange.encode({ ...change, id }),
      undefined,
      undefined,
      caller,
    );
  }

  /** Resolves the pending request with this ID, if any, after its entry was applied. */
  answer(id: bigint, value: T): void {
    const waiter = this.take(id);
    if (waiter === undefined) return;
    if (waiter.traced !== undefined) this.trace("answered", id, waiter.traced);
    this.measure(waiter, true);
    waiter.resolve(value);
  }

  fail(id: bigint, error: Error): void {
    const waiter = this.take(id);
    if (waiter === undefined) return;
    this.failed++;
    if (waiter.traced !== undefined) this.trace("failed", id, waiter.traced, error.message);
    this.measure(waiter, false);
    waiter.reject(error);
  }

  isWaiting(id: bigint): boolean {
    return this.waiters.get(sequenceOf(id))?.id === id;
  }

  stop(): void {
    this.stopped = true;
    this.sweep?.cancel();
    for (const { id } of this.waiters.all()) this.fail(id, new EtcdError("Stopped"));
  }

  private take(id: bigint): Waiter<T> | undefined {
    const sequence = sequenceOf(id);
    const waiter = this.waiters.get(sequence);
    // another member's request may have the same sequence number
    if (waiter?.id !== id) return undefined;
    this.waiters.delete(sequence);
    return waiter;
  }

  private enter(
    id: bigint,
    type: Entry["type"],
    data: Buffer,
    kind: string | undefined,
    traced: string | undefined,
    caller?: Caller,
  ): Promise<T> {
    const { loop } = this;
    if (this.stopped || loop === undefined) return Promise.reject(new EtcdError("Stopped"));
    const begun = this.parts.clock.monotonic();
    return new Promise<T>((resolve, reject) => {
      const waiter = new Waiter<T>(
        this,
        id,
        { term: 0, index: 0, type, data },
        kind,
        caller,
        begun,
        traced,
        resolve,
        reject,
      );
      this.waiters.set(sequenceOf(id), waiter);
      if (this.sweep === undefined) this.scheduleSweep();
      try {
        loop.propose(waiter);
        if (traced !== undefined) this.trace("proposed", id, traced);
      } catch (error) {
        this.fail(
          id,
          error instanceof ProposalQueueFull ? new EtcdError("TooManyRequests", { cause: error }) : (error as Error),
        );
      }
    });
  }

  private measure({ kind, begun }: Waiter<T>, success: boolean): void {
    if (kind !== undefined)
      this.parts.meters.requests.observe(kind, success, (this.parts.clock.monotonic() - begun) / 1000);
  }

  private trace(step: "proposed" | "answered" | "failed", id: bigint, traced: string, error?: string): void {
    const at = traced.indexOf(" ");
    this.parts.telemetry.request(step, id, traced.slice(0, at), traced.slice(at + 1), error);
  }

  private scheduleSweep(): void {
    this.sweep = this.parts.clock.after(SWEEP_MS, () => {
      this.sweep = undefined;
      const now = this.parts.clock.monotonic();
      // all have the same timeout, so the oldest expire first
      for (const waiter of this.waiters.all()) {
        if (waiter.begun + this.parts.timeoutMs > now) break;
        if (waiter.entry.type === EntryType.EntryConfChange && waiter.caller?.signal.aborted === false) continue;
        // etcd's timeout errors mean that the request may still be applied; one that Raft never accepted fails with
        // Go's context error instead
        const neverProposed = this.loop!.withdraw(waiter);
        this.fail(
          waiter.id,
          neverProposed
            ? new StatusError(Code.DeadlineExceeded, "context deadline exceeded")
            : this.parts.timeoutError(waiter.begun),
        );
      }
      if (this.waiters.size > 0) this.scheduleSweep();
    });
  }
}
