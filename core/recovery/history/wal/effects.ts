/** What a request does to keys that may be only partly known. */
import type { Compare, PutRequest, RequestOp, TxnRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { EMPTY } from "../../../base/proto/wire.ts";
import { type KeySpan, operationsOf } from "../../data-directory/index.ts";
import { encodingOf } from "../../etcd-files/index.ts";
import { comparesHold, type ReadValue, stateIfHolds } from "./compares.ts";
import type { KeyState, KeyStates, Version } from "./key-states.ts";

/** One key's change. A put is also the key's new state. */
export interface Write extends Version {
  /** "" stands for the deletion of keys that no input names, if there were any */
  readonly key: string;
  /** of its entry */
  readonly index: number;
  readonly deleted: boolean;
  readonly before: KeyState;
}

export interface Effect {
  /** if it takes effect; they have no revision yet */
  readonly writes: readonly Write[];
  /** Its condition may not hold, or it may have been refused. */
  readonly mayFail: boolean;
  /** It makes a revision, and does not depend on anything unknown. */
  readonly isCertain: boolean;
  /** Afterward, these ranges are empty, and this lease is gone. */
  readonly emptied: readonly KeySpan[];
  readonly revoked: bigint | undefined;
}

const NOTHING: Effect = { writes: [], mayFail: false, isCertain: false, emptied: [], revoked: undefined };

/** @returns "undecidable" if even knowing that it made a revision would not show what it wrote */
export function effectOf(
  index: number,
  request: InternalRaftRequest,
  states: KeyStates,
  read: ReadValue,
  mayBeDenied: boolean,
): Effect | "undecidable" {
  const planner = new Planner(index, request, states, read, mayBeDenied);
  const { put, deleteRange, txn, leaseRevoke } = request;
  if (put !== undefined) planner.put(put);
  else if (deleteRange !== undefined) planner.delete(deleteRange);
  else if (txn !== undefined) planner.transaction(txn, false);
  else if (leaseRevoke !== undefined) planner.revoke(leaseRevoke.ID);
  return planner.effect();
}

export function applyEffect({ writes, emptied, revoked }: Effect, states: KeyStates): void {
  for (const write of writes) if (write.key !== "") states.set(write.key, write.deleted ? "absent" : write);
  for (const span of emptied) {
    for (const key of states.keysIn(span)) if (states.get(key) === "unknown") states.set(key, "absent");
    states.noteEmptied(span);
  }
  if (revoked !== undefined) states.revoke(revoked);
}

/** Forgets whatever the request may have changed. */
export function forgetTargets(request: InternalRaftRequest, states: KeyStates): void {
  const { puts, deletes } = operationsOf(request);
  const spans = [...deletes, ...puts.map(({ key }) => ({ key, rangeEnd: EMPTY }))];
  for (const key of spans.flatMap((span) => states.keysIn(span))) states.set(key, "unknown");
  for (const { lease } of puts) states.doubtLease(lease);
  if (request.leaseRevoke === undefined) return;
  const lease = states.lease(request.leaseRevoke.ID);
  if (typeof lease !== "object") return;
  for (const key of [...lease.keys]) states.set(key, "unknown");
  states.forgetLease(request.leaseRevoke.ID);
}

const hasWrite = (operations: readonly RequestOp[]): boolean =>
  operations.some(({ requestRange, requestTxn: nested }) =>
    nested === undefined ? requestRange === undefined : hasWrite([...nested.success, ...nested.failure]),
  );

class Planner {
  private readonly writes = new Map<string, Write>();
  /** keys that it deletes if they exist; "" stands for those that no input names */
  private readonly doubtful = new Set<string>();
  private readonly emptied: KeySpan[] = [];
  private revoked: bigint | undefined;
  /** compares that hold if it takes effect */
  private assumed: readonly Compare[] = [];
  private outcome: "refused" | "undecidable" | undefined;

  constructor(
    private readonly index: number,
    private readonly request: InternalRaftRequest,
    private readonly states: KeyStates,
    private readonly read: ReadValue,
    private mayFail: boolean,
  ) {}

  effect(): Effect | "undecidable" {
    if (this.outcome !== undefined) return this.outcome === "refused" ? NOTHING : this.outcome;
    const { mayFail, emptied, revoked, doubtful } = this;
    const writes = [...this.writes.values()];
    const isCertain = writes.length > 0 && !mayFail;
    // A revision shows that a key existed only if nothing else can have made it.
    const [only] = writes.length === 0 && doubtful.size === 1 ? doubtful : [""];
    if (doubtful.size > 0)
      writes.push(this.deletion(only!, { revision: 0, creation: undefined, version: 0, lease: 0n, value: undefined }));
    return { writes, mayFail, isCertain, emptied, revoked };
  }

  transaction(txn: TxnRequest, isNested: boolean): void {
    let holds = comparesHold(txn.compare, this.states, this.read);
    if (holds === undefined) {
      const [ifHolds, otherwise] = [hasWrite(txn.success), hasWrite(txn.failure)];
      if (!ifHolds && !otherwise) return;
      if (isNested || (ifHolds && otherwise)) return void (this.outcome = "undecidable");
      holds = ifHolds;
      this.mayFail = true;
      if (holds) this.assumed = txn.compare;
    }
    for (const operation of holds ? txn.success : txn.failure) {
      if (operation.requestPut !== undefined) this.put(operation.requestPut);
      else if (operation.requestDeleteRange !== undefined) this.delete(operation.requestDeleteRange);
      else if (operation.requestTxn !== undefined) this.transaction(operation.requestTxn, true);
      // That revision may have been compacted, or be in the future.
      else this.mayFail ||= (operation.requestRange?.revision ?? 0) > 0;
    }
  }

  put(put: PutRequest): void {
    const key = this.states.keysIn({ key: put.key, rangeEnd: EMPTY })[0]!;
    const before = this.stateOf(key);
    const old = typeof before === "object" ? before : undefined;
    const named = put.lease === 0n ? "none" : this.states.lease(put.lease);
    if (named === "revoked" || (before === "absent" && (put.ignoreValue || put.ignoreLease)))
      return void (this.outcome ??= "refused");
    this.mayFail ||= named === undefined;
    const lease = put.ignoreLease ? old?.lease : put.lease;
    const value = put.ignoreValue
      ? old?.value
      : {
          index: this.index,
          position: operationsOf(this.request).puts.indexOf(put),
          bytes: put.value.length,
          encoding: encodingOf(put.value),
        };
    if (lease === undefined || value === undefined) return void (this.outcome = "undecidable");
    const version = before === "absent" ? 1 : old?.version ? old.version + 1 : 0;
    const { index } = this;
    const write: Write = {
      revision: 0,
      creation: old?.creation,
      version,
      lease,
      value,
      key,
      index,
      deleted: false,
      before,
    };
    if (before === "absent") write.creation = write;
    this.writes.set(key, write);
  }

  delete(span: KeySpan): void {
    for (const key of this.states.keysIn(span)) this.deleteKey(key);
    if (this.states.mayHaveUnnamed(span)) this.doubtful.add("");
    this.emptied.push(span);
  }

  revoke(id: bigint): void {
    const lease = this.states.lease(id);
    if (lease === "revoked") return;
    for (const key of [...(lease?.keys ?? [])].sort()) this.deleteKey(key);
    if (lease?.isComplete !== true) this.doubtful.add("");
    this.revoked = id;
  }

  private deleteKey(key: string): void {
    const before = this.stateOf(key);
    if (before === "unknown") this.doubtful.add(key);
    else if (before !== "absent") this.writes.set(key, this.deletion(key, before));
  }

  private deletion(key: string, before: KeyState): Write {
    const { index } = this;
    return {
      revision: 0,
      creation: undefined,
      version: 0,
      lease: 0n,
      value: undefined,
      key,
      index,
      deleted: true,
      before,
    };
  }

  private stateOf(key: string): KeyState {
    let state = this.states.get(key);
    for (const compare of this.assumed)
      if (compare.rangeEnd.length === 0 && this.states.keysIn(compare)[0] === key) state = stateIfHolds(compare, state);
    return state;
  }
}
