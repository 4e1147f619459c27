/** `-w fields`: one `"Name" : value` pair per line. */
import type * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { ExitError } from "../../cobra/command.ts";
import { goQuote } from "../../go/quote.ts";
import type { PrintableResult, PrintOptions } from "./result.ts";

export function printFields(result: PrintableResult, options: PrintOptions): Buffer {
  const out = new FieldWriter(options.hex);
  switch (result.kind) {
    case "get":
      out.rangeResponse(result.response);
      break;
    case "put":
      out.putResponse(result.response);
      break;
    case "del":
      out.deleteResponse(result.response);
      break;
    case "txn":
      writeTxn(out, result.response);
      break;
    case "watch":
      writeWatch(out, result.response);
      break;
    case "grant":
    case "keep-alive":
      out.header(result.response.header);
      out.field("ID", out.lease(result.response.ID));
      out.field("TTL", result.response.TTL);
      break;
    case "time-to-live":
      out.header(result.response.header);
      out.field("ID", out.lease(result.response.ID));
      out.field("TTL", result.response.TTL);
      out.field("GrantedTTL", result.response.grantedTTL);
      for (const key of result.response.keys) out.field("Key", goQuote(key));
      break;
    case "leases":
      out.header(result.response.header);
      for (const one of result.response.leases) out.field("ID", out.lease(one.ID));
      break;
    case "revoke":
    case "member-remove":
    case "member-update":
      out.header(result.response.header);
      break;
    case "member-list":
      writeMembers(out, result.response);
      break;
    case "endpoint-health":
      for (const one of result.list) {
        out.field("Endpoint", goQuote(one.endpoint));
        out.field("Health", one.health);
        out.field("Took", one.took);
        out.field("Error", one.error);
        out.lines.push("");
      }
      break;
    case "endpoint-status":
      for (const one of result.list) out.statusResponse(one.endpoint, one.status);
      break;
    case "endpoint-hashkv":
      for (const one of result.list) {
        out.header(one.hash.header);
        out.field("Endpoint", goQuote(one.endpoint));
        out.field("Hash", one.hash.hash);
        out.field("HashRevision", one.hash.hashRevision);
        out.lines.push("");
      }
      break;
    case "alarm":
      out.header(result.response.header);
      for (const alarm of result.response.alarms) {
        out.field("MemberID", out.id(alarm.memberID));
        out.field("AlarmType", ["NONE", "NOSPACE", "CORRUPT"][alarm.alarm] ?? alarm.alarm);
        out.lines.push("");
      }
      break;
    case "auth":
      if (result.fields === undefined) throw new ExitError(4, "fields not supported as output format");
      out.header(result.response.header);
      out.lines.push(...result.fields);
      break;
    case "member-add":
    case "member-promote":
    case "move-leader":
    case "downgrade":
      throw new ExitError(4, "fields not supported as output format");
  }
  return Buffer.from(out.lines.map((line) => `${line}\n`).join(""));
}

function writeTxn(out: FieldWriter, response: pb.TxnResponse): void {
  out.header(response.header);
  out.field("Succeeded", response.succeeded);
  for (const one of response.responses) {
    if (one.responseRange !== undefined) out.rangeResponse(one.responseRange);
    else if (one.responsePut !== undefined) out.putResponse(one.responsePut);
    else if (one.responseDeleteRange !== undefined) out.deleteResponse(one.responseDeleteRange);
  }
}

function writeWatch(out: FieldWriter, response: pb.WatchResponse): void {
  out.header(response.header);
  for (const event of response.events) {
    out.field("Type", event.type === 1 ? "DELETE" : "PUT");
    if (event.prevKv !== undefined) out.pair("Prev", event.prevKv);
    if (event.kv !== undefined) out.pair("", event.kv);
  }
}

function writeMembers(out: FieldWriter, response: pb.MemberListResponse): void {
  out.header(response.header);
  for (const member of response.members) {
    out.field("ID", out.id(member.ID));
    out.field("Name", goQuote(member.name));
    for (const url of member.peerURLs) out.field("PeerURL", goQuote(url));
    for (const url of member.clientURLs) out.field("ClientURL", goQuote(url));
    out.field("IsLearner", member.isLearner);
    out.lines.push("");
  }
}

class FieldWriter {
  readonly lines: string[] = [];

  /** @param hex print IDs in hexadecimal */
  constructor(private readonly hex: boolean) {}

  field(name: string, value: string | number | bigint | boolean): void {
    this.lines.push(`"${name}" : ${String(value)}`);
  }

  id(value: bigint): string {
    return this.hex ? value.toString(16) : String(value);
  }

  lease(value: bigint): string {
    return this.hex ? BigInt.asUintN(64, value).toString(16).padStart(16, "0") : String(value);
  }

  header(head: pb.ResponseHeader | undefined): void {
    this.field("ClusterID", this.id(head?.clusterId ?? 0n));
    this.field("MemberID", this.id(head?.memberId ?? 0n));
    if ((head?.revision ?? 0) > 0) this.field("Revision", head!.revision);
    this.field("RaftTerm", head?.raftTerm ?? 0);
  }

  pair(prefix: string, kv: KeyValue): void {
    this.field(`${prefix}Key`, goQuote(kv.key));
    this.field(`${prefix}CreateRevision`, kv.createRevision);
    this.field(`${prefix}ModRevision`, kv.modRevision);
    this.field(`${prefix}Version`, kv.version);
    this.field(`${prefix}Value`, goQuote(kv.value));
    this.field(`${prefix}Lease`, this.lease(kv.lease));
  }

  rangeResponse(response: pb.RangeResponse): void {
    this.header(response.header);
    for (const kv of response.kvs) this.pair("", kv);
    this.field("More", response.more);
    this.field("Count", response.count);
  }

  putResponse(response: pb.PutResponse): void {
    this.header(response.header);
    if (response.prevKv !== undefined) this.pair("Prev", response.prevKv);
  }

  deleteResponse(response: pb.DeleteRangeResponse): void {
    this.header(response.header);
    this.field("Deleted", response.deleted);
    for (const kv of response.prevKvs) this.pair("Prev", kv);
  }

  statusResponse(endpoint: string, response: pb.StatusResponse): void {
    this.header(response.header);
    this.field("Version", goQuote(response.version));
    this.field("StorageVersion", goQuote(response.storageVersion));
    this.field("DBSize", response.dbSize);
    this.field("DBSizeInUse", response.dbSizeInUse);
    this.field("DBSizeQuota", response.dbSizeQuota);
    this.field("Leader", response.leader);
    this.field("IsLearner", response.isLearner);
    this.field("RaftIndex", response.raftIndex);
    this.field("RaftAppliedIndex", response.raftAppliedIndex);
    this.field("Errors", `[${response.errors.join(" ")}]`);
    this.field("Endpoint", goQuote(endpoint));
    this.field("DowngradeTargetVersion", goQuote(response.downgradeInfo?.targetVersion ?? ""));
    this.field("DowngradeEnabled", response.downgradeInfo?.enabled ?? false);
    this.lines.push("");
  }
}
