/**
 * The space quota: compares the database size plus a request's estimated cost with the limit (etcd
 * server/storage/quota.go).
 */
import type { Backend } from "../backend/backend.ts";
import type { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import type { PutRequest, RequestOp, TxnRequest } from "../../base/proto/gen/etcdserverpb.ts";

const DEFAULT_QUOTA_BYTES = 2 * 1024 * 1024 * 1024;
const LEASE_BYTES = 64;
const KEY_BYTES = 256;

export class Quota {
  /** bytes; negative if disabled */
  readonly bytes: number;

  /** @param configured 0: the default of 2 GiB; negative: off */
  constructor(configured: number) {
    this.bytes = configured === 0 ? DEFAULT_QUOTA_BYTES : configured;
  }

  /** Whether a request fits within the quota. A request with no cost always does. */
  fits(backend: Backend, request: Pick<InternalRaftRequest, "put" | "txn" | "leaseGrant">): boolean {
    const cost = requestCost(request);
    return cost === 0 || this.bytes < 0 || backend.size() + cost < this.bytes;
  }
}

/** Bytes that a request may add; 0 for all but Put, Txn with puts, and LeaseGrant. */
export function requestCost(request: Pick<InternalRaftRequest, "put" | "txn" | "leaseGrant">): number {
  if (request.put !== undefined) return putCost(request.put);
  if (request.txn !== undefined) return txnCost(request.txn);
  return request.leaseGrant !== undefined ? LEASE_BYTES : 0;
}

/** The cost of the more expensive branch. */
function txnCost(txn: TxnRequest): number {
  return Math.max(branchCost(txn.success), branchCost(txn.failure));
}

function branchCost(operations: readonly RequestOp[]): number {
  let cost = 0;
  for (const { requestPut, requestTxn } of operations) {
    if (requestPut !== undefined) cost += putCost(requestPut);
    else if (requestTxn !== undefined) cost += txnCost(requestTxn);
  }
  return cost;
}

function putCost(put: PutRequest): number {
  return KEY_BYTES + put.key.length + put.value.length;
}
