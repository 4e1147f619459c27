/** Replays a plan's entries, and notes for each whether its result is certain. */
import { type InternalRaftRequest, RequestHeader } from "../../../base/proto/gen/internalpb.ts";
import { type Event, Event_EventType } from "../../../base/proto/gen/mvccpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { keyBytes, keyString } from "../../../etcd/mvcc/key-range.ts";
import { encodingOf, isKubernetesEncoding } from "../../etcd-files/index.ts";
import { revisionOf } from "../database/tree.ts";
import { changesData } from "../log/cuts.ts";
import {
  changesAuth,
  expectedRevision,
  leaseIdOf,
  type Operations,
  operationsOf,
  requestOf,
} from "../../data-directory/index.ts";
import { isPastCut, type Plan } from "../plans.ts";
import { AssumedBase } from "./assumed-base.ts";
import type { Doubts } from "./doubts.ts";
import { type Crossing, crossingText, type ForcedClusters } from "./forced-cluster.ts";
import type { Leases } from "./leases.ts";
import { RecordCheck } from "./record-check.ts";
import { isGrantUncertain, whyRefusalIsUncertain } from "./refusals.ts";
import type { StateMachine } from "./state-machine.ts";

/** The log does not continue the plan's database. The message says what shows that. */
export class MismatchError extends Error {
  override readonly name = "MismatchError";
}

const AS_ROOT = RequestHeader.create({ username: "root", authRevision: Number.MAX_SAFE_INTEGER });

export class Replay {
  /** the entries that grant a range which only some releases accept */
  readonly guessedGrants: number[] = [];
  readonly assumedBase: AssumedBase | undefined;
  /** The base has the users, roles and members of this index. */
  private readonly applied: number;
  /** The entries before this index were checked against other permissions than the base has. */
  private lastAuthChange = 0;
  /** the index of the last dropped entry that was applied */
  private lastKept = 0;
  private hadAuth: boolean;
  private readonly records: RecordCheck;
  private events: readonly Event[] = [];

  constructor(
    private readonly plan: Plan,
    private readonly machine: StateMachine,
    private readonly doubts: Doubts,
    private readonly leases: Leases,
    private readonly forced: ForcedClusters,
    /** Users, roles or whether auth is enabled may differ. */
    public isAuthDamaged: boolean,
  ) {
    const { base, start, history } = plan;
    this.applied = base?.tree.metadata.appliedIndex ?? 0;
    forced.unconfirmed = undefined;
    this.hadAuth = machine.auth.enabled;
    for (const entry of history.log.entriesWithDropped(start.index + 1, this.applied)) {
      const request = requestOf(entry);
      if (request !== undefined && changesAuth(request))
        this.lastAuthChange = Math.max(this.lastAuthChange, entry.index);
      this.hadAuth ||= request?.authDisable !== undefined;
    }
    this.assumedBase = plan.replay === "restore" ? new AssumedBase(plan, doubts) : undefined;
    this.records = new RecordCheck(plan);
    machine.store.onChange((_, events) => (this.events = events));
  }

  /** @throws MismatchError */
  async apply(entry: Entry, request: InternalRaftRequest | undefined): Promise<void> {
    for (const crossing of this.forced.crossingsBefore(entry, this.machine)) await this.cross(crossing);
    // Like etcd, skip the new entries up to the index of a dropped entry that was applied.
    if (entry.index > this.lastKept || !changesData(entry)) await this.applyEntry(entry, request);
    if (entry.index === this.applied) this.checkRevision();
    if (this.assumedBase?.fitsDatabases(entry.index, this.machine.store.revision()) === false)
      throw new MismatchError(`they have different revisions at entry ${entry.index}`);
  }

  private async cross(crossing: Crossing): Promise<void> {
    const { doubts, plan } = this;
    const { cut, dropped, kept, revision } = crossing;
    this.forced.unconfirmed = crossing;
    for (const entry of kept) await this.applyEntry(entry, requestOf(entry));
    this.lastKept = kept.at(-1)?.index ?? this.lastKept;
    // The records of a dropped write confirm nothing, because they may be another member's.
    this.forced.unconfirmed = crossing;
    const shift = cut.isHidden ? Infinity : cut.lastIndex - cut.index + 1;
    const isCountable = doubts.guessedAfter === undefined;
    doubts.guesses.add({ after: revision, reason: crossingText(crossing), shift, isCountable });
    const skipped = plan.history.log.entries(cut.index, this.lastKept);
    const requests = [...dropped, ...skipped].flatMap((entry) => requestOf(entry) ?? []);
    for (const key of requests.flatMap((request) => doubts.targetsOf(operationsOf(request))))
      doubts.addAfterGuess(key, false);
    // These make no revision, so only the base's buckets can show whether they were applied.
    if (plan.base !== undefined && isPastCut(plan.base, cut)) return;
    this.isAuthDamaged ||= cut.isHidden || requests.some(changesAuth);
    this.leases.areDamaged ||= cut.isHidden || requests.some((request) => leaseIdOf(request) !== undefined);
  }

  private async applyEntry(entry: Entry, request: InternalRaftRequest | undefined): Promise<void> {
    if (
      request !== undefined &&
      (request.put ?? request.txn ?? request.deleteRange ?? request.leaseRevoke) !== undefined
    )
      await this.applyWrite(entry, request);
    else if (entry.index > this.applied || (request?.leaseGrant ?? request?.alarm) !== undefined)
      await this.machine.apply(entry, request);
    if (request === undefined) return;
    const lease = leaseIdOf(request);
    if (lease !== undefined) this.leases.seen.add(lease);
    if (entry.index > this.applied && isGrantUncertain(request, this.machine)) {
      this.guessedGrants.push(entry.index);
      this.isAuthDamaged = true;
    }
  }

  private checkRevision(): void {
    const { base, replay, start } = this.plan;
    const revision = this.machine.store.revision();
    if (replay === "index" ? revision !== start.revision : base!.isIntact && revision < revisionOf(base!.tree))
      throw new MismatchError(`they have different revisions at entry ${this.applied}`);
    if (!base!.isIntact || revision !== revisionOf(base!.tree) || !this.doubts.guesses.areCountable) return;
    const cut = this.forced.unconfirmed?.cut;
    if (cut === undefined || isPastCut(base!, cut)) this.confirmNumbering();
  }

  private confirmNumbering(): void {
    this.doubts.confirmNumbering();
    this.forced.unconfirmed = undefined;
  }

  private async applyWrite(entry: Entry, request: InternalRaftRequest): Promise<void> {
    const { doubts, machine } = this;
    const operations = operationsOf(request);
    const before = machine.store.revision();
    this.checkExpectedRevision(request, operations);
    const [lacksPermissions, lacksLease] = [this.relaxAuth(entry, request), this.relaxLeases(request, operations)];
    let reason: string | undefined;
    if (lacksPermissions) reason = "depends on permissions that are not known for that time";
    else if (lacksLease) reason = "depends on a lease that is in doubt";
    else if (doubts.affect(operations)) reason = "depends on a key that is in doubt";
    // The version of such a key may differ, even if the write is certain.
    const rewritten = doubts.isEmpty
      ? []
      : operations.puts.map(({ key }) => key).filter((key) => doubts.isUncertain(key));
    if (doubts.probablySucceeded(request)) request.txn!.compare = [];
    this.events = [];
    const error = await machine.apply(entry, request);
    const isCountable = reason === undefined && this.forced.unconfirmed === undefined;
    reason ??= whyRefusalIsUncertain(request, error, machine);
    if (reason !== undefined)
      doubts.guesses.add({ after: before, reason: `${nameOf(entry, request)} ${reason}`, shift: 1, isCountable });
    for (const { kv, type } of this.events) {
      // While a guess is open, an earlier doubt stays, because the deletion may have another revision.
      if (type === Event_EventType.DELETE && doubts.guessedAfter === undefined) doubts.keys.delete(keyString(kv!.key));
      doubts.guesses.noteWrite(keyString(kv!.key), before + 1);
    }
    if (doubts.guessedAfter === undefined) for (const key of rewritten) doubts.add(key);
    else {
      const written = this.events.map(({ kv }) => kv!.key);
      for (const key of reason === undefined ? written : [...doubts.targetsOf(operations), ...written])
        doubts.addAfterGuess(key, reason === undefined);
    }
    if (this.events.length > 0) this.compareRecords(before + 1);
  }

  /** @throws MismatchError | BumpError */
  private checkExpectedRevision(request: InternalRaftRequest, operations: Operations): void {
    const { doubts, forced } = this;
    if (forced.suggestsMore(request, doubts)) throw new MismatchError("a transaction expects a dropped write");
    if (this.plan.base === undefined && doubts.guessedAfter === undefined)
      refuseEarlierData(request, operations, this.machine.store.revision());
    this.assumedBase?.check(request);
    // After a forced new cluster, a client may remember a revision of the old one.
    if (forced.unconfirmed === undefined && doubts.isNumberingSeenBy(request)) this.confirmNumbering();
  }

  private compareRecords(revision: number): void {
    const { doubts } = this;
    let isConfirmed = false;
    for (const [sub, result] of this.records.compare(revision, this.events).entries()) {
      if (result === "unknown") continue;
      const key = result === "different" ? undefined : keyString(this.events[sub]!.kv!.key);
      if (key === undefined || (result === "same-values" && !doubts.keys.has(key)))
        throw new MismatchError(`they have different writes at revision ${revision}`);
      if (this.forced.mayRepeatDropped(this.events[sub]!)) continue;
      if (result === "equal") doubts.keys.delete(key);
      else doubts.guesses.areCountable &&= doubts.guessedAfter === undefined;
      isConfirmed = true;
    }
    if (isConfirmed) this.confirmNumbering();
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

function nameOf({ index }: Entry, { txn, put, leaseRevoke }: InternalRaftRequest): string {
  if (leaseRevoke !== undefined) return `the revocation of a lease in entry ${index}`;
  return `the ${txn !== undefined ? "transaction" : put !== undefined ? "put" : "deletion"} in entry ${index}`;
}

/** A new WAL can begin beside an old database. Kubernetes then expects revisions that the log has not written. */
function refuseEarlierData(request: InternalRaftRequest, { puts }: Operations, revision: number): void {
  const expected = expectedRevision(request)?.revision ?? 0;
  if (expected > revision && puts.some(({ value }) => isKubernetesEncoding(encodingOf(value))))
    throw new MismatchError(`the WAL expects revision ${expected} before it has written it`);
}
