/** What a Raft entry may write, whichever branch of a transaction is taken. */
import { crc32 } from "node:zlib";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { type Entry, EntryType } from "../../base/proto/gen/raftpb.ts";
import { decodeRequest } from "../../etcd/apply/decode-request.ts";
import { isOpenEnd } from "../../etcd/mvcc/key-range.ts";

export interface Operations {
  readonly puts: pb.PutRequest[];
  readonly deletes: pb.DeleteRangeRequest[];
  readonly compares: pb.Compare[];
}

export interface KeySpan {
  readonly key: Buffer;
  readonly rangeEnd: Buffer;
}

const AUTH_CHANGES = [
  "authEnable",
  "authDisable",
  "authUserAdd",
  "authUserDelete",
  "authUserChangePassword",
  "authUserGrantRole",
  "authUserRevokeRole",
  "authRoleAdd",
  "authRoleDelete",
  "authRoleGrantPermission",
  "authRoleRevokePermission",
] as const;

/** @returns undefined for an empty entry, a membership change and a v2 request */
export function requestOf({ type, data }: Entry): InternalRaftRequest | undefined {
  return type === EntryType.EntryNormal && data !== undefined && data.length > 0 ? decodeRequest(data) : undefined;
}

export function operationsOf(request: InternalRaftRequest | undefined): Operations {
  const found: Operations = { puts: [], deletes: [], compares: [] };
  collect(found, request?.put, request?.deleteRange, request?.txn);
  return found;
}

function collect(found: Operations, put?: pb.PutRequest, deletion?: pb.DeleteRangeRequest, txn?: pb.TxnRequest): void {
  if (put !== undefined) found.puts.push(put);
  if (deletion !== undefined) found.deletes.push(deletion);
  if (txn === undefined) return;
  for (const compare of txn.compare) found.compares.push(compare);
  for (const one of txn.success) collect(found, one.requestPut, one.requestDeleteRange, one.requestTxn);
  for (const one of txn.failure) collect(found, one.requestPut, one.requestDeleteRange, one.requestTxn);
}

export const changesAuth = (request: InternalRaftRequest): boolean =>
  AUTH_CHANGES.some((field) => request[field] !== undefined);

export const changesAlarms = ({ alarm }: InternalRaftRequest): boolean =>
  alarm !== undefined && alarm.action !== pb.AlarmRequest_AlarmAction.GET;

/** The lease that it grants or revokes. */
export const leaseIdOf = ({ leaseGrant, leaseRevoke }: InternalRaftRequest): bigint | undefined =>
  (leaseGrant ?? leaseRevoke)?.ID;

/** A request of a later etcd decodes to only its header. */
export const isUnknown = (request: InternalRaftRequest): boolean =>
  !Object.values(request).some((part) => typeof part === "object" && part !== request.header);

/** Whether it can change keys, leases, users or roles. */
export function isWrite(request: InternalRaftRequest): boolean {
  const { puts, deletes } = operationsOf(request);
  return puts.length + deletes.length > 0 || leaseIdOf(request) !== undefined || changesAuth(request);
}

/** Kubernetes writes a key only if it still has the revision that was read, which is 0 for a new key. */
export function expectedRevision({ txn }: InternalRaftRequest): { key: Buffer; revision: number } | undefined {
  if (txn?.compare.length !== 1) return undefined;
  const { key, rangeEnd, target, result, modRevision = 0 } = txn.compare[0]!;
  const isEqual = target === pb.Compare_CompareTarget.MOD && result === pb.Compare_CompareResult.EQUAL;
  return isEqual && rangeEnd.length === 0 ? { key, revision: modRevision } : undefined;
}

export function spans({ key: start, rangeEnd }: KeySpan, key: Buffer): boolean {
  if (rangeEnd.length === 0) return key.equals(start);
  return key.compare(start) >= 0 && (isOpenEnd(rangeEnd) || key.compare(rangeEnd) < 0);
}

/** 53 bits that identify a key with its value. */
export function fingerprint({ key, value }: { readonly key: Buffer; readonly value: Buffer }): number {
  const ofKey = crc32(key);
  return (ofKey >>> 11) * 2 ** 32 + (value.length === 0 ? ofKey : crc32(value, ofKey));
}

/** Whether a request can have written a record. */
export function canWrite(request: InternalRaftRequest, pair: KeyValue, deleted: boolean): boolean {
  const { puts, deletes } = operationsOf(request);
  if (deleted) return request.leaseRevoke !== undefined || deletes.some((deletion) => spans(deletion, pair.key));
  return puts.some((put) => (put.ignoreValue ? put.key.equals(pair.key) : fingerprint(put) === fingerprint(pair)));
}
