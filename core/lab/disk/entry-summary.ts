/**
 * One-line summaries of Raft log entries: etcd requests, configuration changes, and the v2 requests of older members.
 */
import type { RequestOp, TxnRequest } from "../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import { ConfChange, ConfChangeType, ConfChangeV2, type Entry, EntryType } from "../../base/proto/gen/raftpb.ts";
import { Request as V2Request } from "../../base/proto/gen/v2pb.ts";
import { WireError } from "../../base/proto/wire.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { printable } from "./printable.ts";

export interface EntrySummary {
  readonly operation: string;
  readonly words: string;
}

const changeNames = new Map<number, string>(
  Object.entries(ConfChangeType).map(([name, value]) => [value as number, name.replace("ConfChange", "")]),
);
const bytes = (n: number): string => `${n} ${n === 1 ? "byte" : "bytes"}`;
const more = (n: number): string => (n > 1 ? ` and ${n - 1} more` : "");

export function summarizeEntry(entry: Entry): EntrySummary {
  const data = entry.data ?? Buffer.alloc(0);
  try {
    if (entry.type === EntryType.EntryConfChange) return confChange(ConfChange.decode(data));
    if (entry.type === EntryType.EntryConfChangeV2) return confChangeV2(ConfChangeV2.decode(data));
    if (data.length === 0) return { operation: "no-op", words: "empty entry of a new leader" };
    return request(InternalRaftRequest.decode(data));
  } catch (error) {
    if (error instanceof WireError) return v2(data);
    throw error;
  }
}

function confChange(change: ConfChange): EntrySummary {
  return {
    operation: "conf-change",
    words: `${changeNames.get(change.type) ?? change.type} ${idHex(change.nodeId)}${context(change.context)}`,
  };
}

function confChangeV2(change: ConfChangeV2): EntrySummary {
  const words = change.changes.map((one) => `${changeNames.get(one.type) ?? one.type} ${idHex(one.nodeId)}`).join(", ");
  return {
    operation: "conf-change",
    words: words === "" ? "leave the joint configuration" : words + context(change.context),
  };
}

/** The member JSON attached to the change. */
function context(data: Buffer | undefined): string {
  return data === undefined || data.length === 0 ? "" : `: ${printable(data, 300)}`;
}

function request(request: InternalRaftRequest): EntrySummary {
  const {
    put,
    deleteRange,
    txn,
    compaction,
    leaseGrant,
    leaseRevoke,
    leaseCheckpoint,
    alarm,
    clusterVersionSet,
    clusterMemberAttrSet,
    downgradeInfoSet,
  } = request;
  if (put !== undefined)
    return {
      operation: "put",
      words: `${printable(put.key)} = ${bytes(put.value.length)}${put.lease === 0n ? "" : `, lease ${idHex(put.lease)}`}`,
    };
  if (deleteRange !== undefined) return { operation: "delete", words: range(deleteRange.key, deleteRange.rangeEnd) };
  if (txn !== undefined) return { operation: "txn", words: transaction(txn) };
  if (compaction !== undefined)
    return {
      operation: "compact",
      words: `up to revision ${compaction.revision}${compaction.physical ? ", physical" : ""}`,
    };
  if (leaseGrant !== undefined)
    return { operation: "lease-grant", words: `${idHex(leaseGrant.ID)} for ${leaseGrant.TTL} s` };
  if (leaseRevoke !== undefined) return { operation: "lease-revoke", words: idHex(leaseRevoke.ID) };
  if (leaseCheckpoint !== undefined) {
    const first = leaseCheckpoint.checkpoints[0];
    return {
      operation: "lease-checkpoint",
      words:
        first === undefined
          ? ""
          : `${idHex(first.ID)}: ${first.remainingTTL} s left${more(leaseCheckpoint.checkpoints.length)}`,
    };
  }
  if (alarm !== undefined)
    return {
      operation: "alarm",
      words: `${["get", "activate", "deactivate"][alarm.action] ?? alarm.action} ${["none", "NOSPACE", "CORRUPT"][alarm.alarm] ?? alarm.alarm} on ${idHex(alarm.memberID)}`,
    };
  if (clusterVersionSet !== undefined) return { operation: "cluster-version", words: clusterVersionSet.ver };
  if (clusterMemberAttrSet !== undefined) {
    const { memberID, memberAttributes } = clusterMemberAttrSet;
    return {
      operation: "attributes",
      words: `${idHex(memberID)} is ${memberAttributes?.name ?? ""} at ${memberAttributes?.clientUrls.join(", ") ?? ""}`,
    };
  }
  if (downgradeInfoSet !== undefined)
    return { operation: "downgrade", words: downgradeInfoSet.enabled ? `to ${downgradeInfoSet.ver}` : "none" };
  return rest(request);
}

/** Auth requests, named after their field in etcd's InternalRaftRequest. */
function rest(request: InternalRaftRequest): EntrySummary {
  const found = Object.entries(request).find(
    ([name, value]) => name !== "header" && name !== "ID" && value !== undefined,
  );
  if (found === undefined) return { operation: "other", words: "" };
  const about = found[1] as { readonly name?: unknown; readonly user?: unknown; readonly role?: unknown };
  const words = [about.name, about.user, about.role]
    .filter((word) => typeof word === "string" && word !== "")
    .join(", ");
  return { operation: found[0].replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`), words };
}

function transaction(txn: TxnRequest): string {
  const count = (n: number, one: string): string => `${n} ${one}${n === 1 ? "" : "s"}`;
  const first = txn.success[0] ?? txn.failure[0];
  return `${count(txn.compare.length, "compare")}, then ${count(txn.success.length, "operation")}, else ${txn.failure.length}${first === undefined ? "" : `: ${operation(first)}`}`;
}

function operation(op: RequestOp): string {
  if (op.requestPut !== undefined) return `put ${printable(op.requestPut.key)}`;
  if (op.requestDeleteRange !== undefined)
    return `delete ${range(op.requestDeleteRange.key, op.requestDeleteRange.rangeEnd)}`;
  if (op.requestRange !== undefined) return `get ${range(op.requestRange.key, op.requestRange.rangeEnd)}`;
  return "txn";
}

function range(key: Buffer, end: Buffer): string {
  if (end.length === 0) return printable(key);
  return end.length === 1 && end[0] === 0
    ? `${printable(key)} and all later keys`
    : `${printable(key)} up to ${printable(end)}`;
}

/** A bare v2 request, which 3.4 and 3.5 write for member attributes and the cluster version. */
function v2(data: Buffer): EntrySummary {
  try {
    const { method, path, val } = V2Request.decode(data);
    return { operation: "v2", words: `${method} ${path}${val === "" ? "" : ` = ${val.slice(0, 200)}`}` };
  } catch (error) {
    if (error instanceof WireError)
      return { operation: "unknown", words: `${bytes(data.length)} in an unknown format` };
    throw error;
  }
}
