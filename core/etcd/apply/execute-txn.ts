/**
 * Executes transactions (etcd server/etcdserver/txn). The compares select a path through the nested branches. The whole
 * path is validated before anything is written, and all writes share one revision.
 */
import type { ReadView, WriteTransaction } from "../mvcc/api.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import type { DeleteRangeResponse, PutResponse, TxnResponse } from "../../base/proto/gen/etcdserverpb.ts";
import {
  ResponseHeader,
  ResponseOp,
  type DeleteRangeRequest,
  type PutRequest,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from "../../base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { EMPTY } from "../../base/proto/wire.ts";
import { comparesHold } from "./compare.ts";
import { executeRange } from "./execute-range.ts";

/** Used to check that the lease of a put exists. */
export interface LeaseLookup {
  /** undefined if there is no such lease */
  lookup(id: bigint): unknown;
}

/** A transaction with its branches chosen. */
interface Path {
  readonly succeeded: boolean;
  readonly operations: readonly RequestOp[];
  /** paths of the nested transactions of the branch, in order */
  readonly nested: readonly Path[];
}

const now = { limit: 0, revision: 0, countOnly: false };

/** Whether both branches contain only ranges, so that the transaction bypasses the Raft log. */
export function isReadOnlyTxn(txn: TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every((operation) => operation.requestRange !== undefined);
}

/** Whether it needs no read index: all its ranges are serializable. */
export function isSerializableTxn(txn: TxnRequest): boolean {
  return [...txn.success, ...txn.failure].every((operation) => operation.requestRange?.serializable === true);
}

/**
 * @returns a response whose headers contain only the revision
 * @throws EtcdError LeaseNotFound | KeyNotFound; nothing is changed in that case
 */
export function executePut(transaction: WriteTransaction, leases: LeaseLookup, request: PutRequest): PutResponse {
  checkLease(leases, request);
  checkKept(transaction, request);
  return put(transaction, request);
}

export function executeDeleteRange(transaction: WriteTransaction, request: DeleteRangeRequest): DeleteRangeResponse {
  const prevKvs = request.prevKv ? transaction.range(request.key, request.rangeEnd, { ...now, mayWait: true }).kvs : [];
  const { deleted, revision } = transaction.deleteRange(request.key, request.rangeEnd);
  return { header: ResponseHeader.create({ revision }), deleted, prevKvs };
}

/**
 * Executes a transaction that contains only ranges, on any view.
 * @throws EtcdError Compacted | FutureRevision
 */
export function executeReadOnlyTxn(view: ReadView, request: TxnRequest): TxnResponse {
  const path = choose(view, request);
  checkPath(view, path);
  return respond(path, view.revision(), (operation) =>
    ResponseOp.create(
      operation.requestRange === undefined ? {} : { responseRange: executeRange(view, operation.requestRange) },
    ),
  );
}

/**
 * @param view the store before the transaction
 * @param begin opens the write transaction, after all checks have passed
 * @param leaseFirst check a put's lease before its key, as for a standalone put; etcd before 3.7 checks the key first
 * @throws EtcdError Compacted | FutureRevision | LeaseNotFound | KeyNotFound; nothing is changed in that case
 */
export function executeTxn(
  view: ReadView,
  begin: () => WriteTransaction,
  leases: LeaseLookup,
  request: TxnRequest,
  leaseFirst: boolean,
): TxnResponse {
  const path = choose(view, request);
  checkPath(view, path, (put) => {
    if (leaseFirst) checkLease(leases, put);
    checkKept(view, put);
    if (!leaseFirst) checkLease(leases, put);
  });
  const transaction = begin();
  const response = run(transaction, path);
  response.header!.revision = transaction.revision();
  transaction.end();
  return response;
}

/** The header stays empty: etcd fills in only that of the outermost transaction. */
function run(transaction: WriteTransaction, path: Path): TxnResponse {
  let next = 0;
  const responses = path.operations.map((operation): ResponseOp => {
    const { requestRange, requestPut, requestDeleteRange, requestTxn } = operation;
    if (requestRange !== undefined)
      return ResponseOp.create({ responseRange: executeRange(transaction, requestRange) });
    if (requestPut !== undefined) return ResponseOp.create({ responsePut: put(transaction, requestPut) });
    if (requestDeleteRange !== undefined) {
      return ResponseOp.create({ responseDeleteRange: executeDeleteRange(transaction, requestDeleteRange) });
    }
    return ResponseOp.create(requestTxn === undefined ? {} : { responseTxn: run(transaction, path.nested[next++]!) });
  });
  return { header: ResponseHeader.create(), succeeded: path.succeeded, responses };
}

function respond(path: Path, revision: number, answer: (operation: RequestOp) => ResponseOp): TxnResponse {
  return {
    header: ResponseHeader.create({ revision }),
    succeeded: path.succeeded,
    responses: path.operations.map(answer),
  };
}

/** All compares, including nested ones, see the state before the transaction. */
function choose(view: ReadView, request: TxnRequest): Path {
  const succeeded = comparesHold(view, request.compare);
  const operations = succeeded ? request.success : request.failure;
  const nested = operations.flatMap(({ requestTxn }) => (requestTxn === undefined ? [] : [choose(view, requestTxn)]));
  return { succeeded, operations, nested };
}

/** Checks the operations in order; the client gets the error of the first invalid one. */
function checkPath(view: ReadView, path: Path, checkPut?: (request: PutRequest) => void): void {
  let next = 0;
  for (const { requestRange, requestPut, requestTxn } of path.operations) {
    if (requestRange !== undefined) checkRange(view, requestRange);
    if (requestPut !== undefined) checkPut?.(requestPut);
    if (requestTxn !== undefined) checkPath(view, path.nested[next++]!, checkPut);
  }
}

/** Stricter than a standalone Range: here a negative revision counts as compacted. */
function checkRange(view: ReadView, request: RangeRequest): void {
  if (request.revision === 0) return;
  if (request.revision > view.revision()) throw new EtcdError("FutureRevision");
  if (request.revision < view.compactRevision()) throw new EtcdError("Compacted");
}

function checkLease(leases: LeaseLookup, request: PutRequest): void {
  if (request.lease !== 0n && leases.lookup(request.lease) === undefined) throw new EtcdError("LeaseNotFound");
}

function checkKept(view: ReadView, request: PutRequest): void {
  if ((request.ignoreValue || request.ignoreLease) && pairOf(view, request.key) === undefined)
    throw new EtcdError("KeyNotFound");
}

function put(transaction: WriteTransaction, request: PutRequest): PutResponse {
  const before =
    request.prevKv || request.ignoreValue || request.ignoreLease ? pairOf(transaction, request.key) : undefined;
  const value = request.ignoreValue ? before!.value : request.value;
  const lease = request.ignoreLease ? before!.lease : request.lease;
  const revision = transaction.put(request.key, value, lease);
  return {
    header: { clusterId: 0n, memberId: 0n, revision, raftTerm: 0 },
    prevKv: request.prevKv ? before : undefined,
  };
}

function pairOf(view: ReadView, key: Buffer): KeyValue | undefined {
  return view.range(key, EMPTY, now).kvs[0];
}
