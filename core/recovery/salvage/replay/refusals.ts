/**
 * Requests that the replay refuses, but that some releases of etcd apply. A WAL records the cluster's minor version,
 * and not the patch release.
 */
import { EtcdError, type StatusError } from "../../../base/proto/errors.ts";
import type { RequestOp, TxnRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { comparesHold } from "../../../etcd/apply/compare.ts";
import { isValidRange } from "../../../etcd/auth/key-ranges.ts";
import type { StateMachine } from "./state-machine.ts";

const DENIED = ["PermissionDenied", "UserEmpty", "AuthOldRevision"];

/** etcd refuses these since 3.4.25 and 3.5.8 (isValidPermissionRange in auth/store.go). */
export function grantsInvalidRange({ authRoleGrantPermission }: InternalRaftRequest): boolean {
  const permission = authRoleGrantPermission?.perm;
  return permission !== undefined && !isValidRange(permission.key, permission.rangeEnd);
}

export function isGrantUncertain(request: InternalRaftRequest, machine: StateMachine): boolean {
  if (!grantsInvalidRange(request) || machine.minorVersion() >= 6) return false;
  return machine.auth.roleNames().includes(request.authRoleGrantPermission!.name);
}

/** @returns why a refused transaction may have changed keys in the cluster, as a clause; undefined if it cannot have */
export function whyRefusalIsUncertain(
  { txn }: InternalRaftRequest,
  error: StatusError | undefined,
  machine: StateMachine,
): string | undefined {
  if (txn === undefined || !(error instanceof EtcdError) || !wouldWrite(txn, machine)) return undefined;
  const operations = [...txn.success, ...txn.failure];
  const isNested = operations.some(({ requestTxn }) => requestTxn !== undefined);
  // costTxnReq counts them since 3.5.33 and 3.6.14, but not in 3.7.0.
  if (error.reason === "NoSpace" && isNested)
    return "has a nested transaction, which only newer releases refuse during a NOSPACE alarm";
  if (machine.minorVersion() >= 7) return undefined;
  // See removeNeedlessRangeReqs in etcdserver/server.go.
  if (error.reason === "Compacted" || error.reason === "FutureRevision")
    return `reads a ${error.reason === "Compacted" ? "compacted" : "future"} revision, which before etcd 3.7 fails only on the member where the client waits`;
  if (!DENIED.includes(error.reason)) return undefined;
  // These are checked since 3.5.28 and 3.6.9, and since 3.5.30 and 3.6.11 (etcd's changelogs).
  if (isNested) return "is denied and has a nested transaction, whose permissions only newer releases check";
  if (operations.some(({ requestPut: put }) => put !== undefined && (put.prevKv || put.lease !== 0n)))
    return "is denied and has a put with prev_kv or a lease, whose permissions only newer releases check";
  return undefined;
}

function wouldWrite(txn: TxnRequest, machine: StateMachine): boolean {
  const writes = ({ requestPut, requestDeleteRange, requestTxn }: RequestOp): boolean =>
    requestTxn === undefined ? (requestPut ?? requestDeleteRange) !== undefined : wouldWrite(requestTxn, machine);
  return (comparesHold(machine.store, txn.compare) ? txn.success : txn.failure).some(writes);
}
