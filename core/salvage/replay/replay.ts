/** Replays a plan's entries, and notes for each whether its result is certain. */
import { EtcdError, type StatusError } from "../../base/proto/errors.ts";
import { type InternalRaftRequest, RequestHeader } from "../../base/proto/gen/internalpb.ts";
import { type Event, Event_EventType } from "../../base/proto/gen/mvccpb.ts";
import type { Entry } from "../../base/proto/gen/raftpb.ts";
import { keyBytes, keyString } from "../../etcd/mvcc/key-range.ts";
import { encodingOf } from "../../etcd-files/database/read-record.ts";
import { revisionOf } from "../database/tree.ts";
import { changesAuth, expectedRevision, type Operations, operationsOf, requestOf } from "../log/requests.ts";
import type { Plan } from "../plans.ts";
import { AssumedBase } from "./assumed-base.ts";
import type { Doubts } from "./doubts.ts";
import type { Leases } from "./leases.ts";
import { RecordCheck } from "./record-check.ts";
import type { StateMachine } from "./state-machine.ts";

/** The log does not continue the plan's database. The message says what shows that. */
export class MismatchError extends Error {
  override readonly name = "MismatchError";
}

const AS_ROOT = RequestHeader.create({ username: "root", authRevision: Number.MAX_SAFE_INTEGER });

export class Replay {
  /** Users, roles or whether auth is enabled may differ. */
  isAuthDamaged: boolean;
  readonly assumedBase: AssumedBase | undefined;
  /** The base has the users, roles and members of this index. */
  private readonly applied: number;
  /** The entries before this index were checked against other permissions than the base has. */
  private lastAuthChange = 0;
  private hadAuth: boolean;
  private readonly records: RecordCheck;
  private events: readonly Event[] = [];

  constructor(
    private readonly plan: Plan,
    private readonly machine: StateMachine,
    private readonly doubts: Doubts,
    private readonly leases: Leases,
  ) {
    const { base, start, history } = plan;
    this.applied = base?.tree.metadata.appliedIndex ?? 0;
    this.isAuthDamaged = [...(base?.tree.buckets.damaged ?? [])].some((name) => name.startsWith("auth"));
    this.hadAuth = machine.auth.enabled;
    for (const entry of history.log.entries(start.index + 1, this.applied)) {
      const request = requestOf(entry);
      if (request !== undefined && changesAuth(request)) this.lastAuthChange = entry.index;
      this.hadAuth ||= request?.authDisable !== undefined;
    }
    this.assumedBase = plan.replay === "restore" ? new AssumedBase(plan, doubts) : undefined;
    this.records = new RecordCheck(plan);
    machine.store.onChange((_, events) => (this.events = events));
  }

  /** @throws MismatchError */
  async apply(entry: Entry, request: InternalRaftRequest | undefined): Promise<void> {
    if (
      request !== undefined &&
      (request.put ?? request.txn ?? request.deleteRange ?? request.leaseRevoke) !== undefined
    )
      await this.applyWrite(entry, request);
    else if (entry.index > this.applied || (request?.leaseGrant ?? request?.alarm) !== undefined)
      await this.machine.apply(entry, request);
    const lease = request?.leaseGrant ?? request?.leaseRevoke;
    if (lease !== undefined) this.leases.seen.add(lease.ID);
    if (entry.index === this.applied) this.checkRevision();
  }

  private checkRevision(): void {
    const { base, replay, start } = this.plan;
    const revision = this.machine.store.revision();
    if (replay === "index" ? revision !== start.revision : base!.isIntact && revision < revisionOf(base!.tree))
      throw new MismatchError(`they have different revisions at entry ${this.applied}`);
  }

  private async applyWrite(entry: Entry, request: InternalRaftRequest): Promise<void> {
    const { doubts, machine } = this;
    const operations = operationsOf(request);
    const before = machine.store.revision();
    if (this.plan.base === undefined) refuseEarlierData(request, operations, before);
    this.assumedBase?.check(request);
    const guesses = [this.relaxAuth(entry, request), this.relaxLeases(request, operations), doubts.affect(operations)];
    // The version of such a key may differ, even if the write is certain.
    const rewritten = doubts.isEmpty
      ? []
      : operations.puts.map(({ key }) => key).filter((key) => doubts.isUncertain(key));
    if (doubts.probablySucceeded(request)) request.txn!.compare = [];
    this.events = [];
    const error = await machine.apply(entry, request);
    if (guesses.includes(true) || dependsOnRelease(request, error)) doubts.guessedAfter ??= before;
    for (const { kv, type } of this.events) if (type === Event_EventType.DELETE) doubts.keys.delete(keyString(kv!.key));
    const changed = (): Buffer[] => [...doubts.targetsOf(operations), ...this.events.map(({ kv }) => kv!.key)];
    for (const key of doubts.guessedAfter === undefined ? rewritten : changed()) doubts.add(key);
    if (this.events.length > 0) this.compareRecords(before + 1);
  }

  private compareRecords(revision: number): void {
    const { doubts } = this;
    for (const [sub, result] of this.records.compare(revision, this.events).entries()) {
      if (result === "unknown") continue;
      const key = result === "different" ? undefined : keyString(this.events[sub]!.kv!.key);
      if (key === undefined || (result === "same-values" && !doubts.keys.has(key)))
        throw new MismatchError(`they have different writes at revision ${revision}`);
      if (result === "equal") doubts.keys.delete(key);
      doubts.guessedAfter = undefined;
    }
  }

  /** Where the permissions of that time are not known, the write is permitted. @returns whether that is a guess */
  private relaxAuth({ index }: Entry, request: InternalRaftRequest): boolean {
    const { auth } = this.machine;
    const { username = "", authRevision = 0 } = request.header ?? {};
    if (username !== "" && authRevision > auth.revision) this.isAuthDamaged = true;
    if (index > this.lastAuthChange && !this.isAuthDamaged) return false;
    request.header = AS_ROOT;
    return username !== "root" && (this.hadAuth || auth.enabled || username !== "");
  }

  /** A lease that a put names is taken to exist. @returns whether the entry's result is a guess */
  private relaxLeases({ leaseRevoke }: InternalRaftRequest, { puts }: Operations): boolean {
    const { leases, doubts, machine } = this;
    if (leaseRevoke !== undefined) {
      // It makes a revision only if it deletes a key.
      const keys = doubts.isEmpty ? undefined : [...(machine.lessor.lookup(leaseRevoke.ID)?.keys ?? [])];
      return keys !== undefined && (keys.length === 0 || keys.some((key) => doubts.isUncertain(keyBytes(key))));
    }
    const uncertain = puts.filter(({ lease }) => leases.isUncertain(lease));
    for (const { lease } of uncertain) leases.ensure(lease);
    return uncertain.length > 0;
  }
}

/** A new WAL can begin beside an old database. Kubernetes then expects revisions that the log has not written. */
function refuseEarlierData(request: InternalRaftRequest, { puts }: Operations, revision: number): void {
  const expected = expectedRevision(request)?.revision ?? 0;
  if (expected > revision && puts.some(({ value }) => encodingOf(value) === "protobuf"))
    throw new MismatchError(`the WAL expects revision ${expected} before it has written it`);
}

/**
 * Whether some releases apply a transaction that was refused here. etcd 3.4 (etcdserver/quota.go, apply_auth.go and
 * server.go) counts no cost and checks no permission for a nested one, checks only the key of a put, and drops its
 * ranges on every member but the proposer.
 */
function dependsOnRelease({ txn }: InternalRaftRequest, error: StatusError | undefined): boolean {
  if (txn === undefined || !(error instanceof EtcdError)) return false;
  if (error.reason === "Compacted" || error.reason === "FutureRevision") return true;
  const isDenied = ["PermissionDenied", "UserEmpty", "AuthOldRevision"].includes(error.reason);
  return [...txn.success, ...txn.failure].some(({ requestTxn, requestPut }) =>
    requestPut === undefined
      ? requestTxn !== undefined && (isDenied || error.reason === "NoSpace")
      : isDenied && (requestPut.prevKv || requestPut.lease !== 0n),
  );
}
