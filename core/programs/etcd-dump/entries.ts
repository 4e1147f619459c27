/** Formats the contents of a WAL as lines: entries by type, or raw records. */
import { recordTypes } from "../../etcd/wal/record.ts";
import { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import { ConfChange, ConfChangeType, Entry, EntryType, HardState } from "../../base/proto/gen/raftpb.ts";
import { Metadata, Request } from "../../base/proto/gen/v2pb.ts";
import { type Record as WalRecord, Snapshot } from "../../base/proto/gen/walpb.ts";
import { type Codec, WireError } from "../../base/proto/wire.ts";
import { goQuote } from "../go/quote.ts";
import { messageText } from "./message-text.ts";

const REQUESTS = {
  IRRRange: "range",
  IRRPut: "put",
  IRRDeleteRange: "deleteRange",
  IRRTxn: "txn",
  IRRCompaction: "compaction",
  IRRLeaseGrant: "leaseGrant",
  IRRLeaseRevoke: "leaseRevoke",
  IRRLeaseCheckpoint: "leaseCheckpoint",
} as const;

/** The values of -entry-type. */
export const ENTRY_TYPES: readonly string[] = [
  "ConfigChange",
  "Normal",
  "Request",
  "InternalRaftRequest",
  ...Object.keys(REQUESTS),
];

const NOTHING = Buffer.alloc(0);

function readAs<T>(codec: Codec<T>, data: Buffer): T | undefined {
  try {
    return codec.decode(data);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

function excerpt(text: string, head: number, tail: number): string {
  return text.length < head + tail
    ? goQuote(text)
    : `${goQuote(text.slice(0, head))}...${goQuote(text.slice(text.length - tail))}`;
}

function v2Text({ method, path, val }: Request): string {
  if (method === "") return "noop";
  return `method=${method} path=${excerpt(path, 64, 64)}${method === "QGET" || method === "DELETE" ? "" : ` val=${excerpt(val, 128, 0)}`}`;
}

/** @returns the -entry-type values that match the entry, and the text after its term and index */
export function describeEntry({ type, data = NOTHING }: Entry): {
  readonly types: readonly string[];
  readonly text: string;
} {
  if (type !== EntryType.EntryNormal) {
    const change = type === EntryType.EntryConfChange ? readAs(ConfChange, data) : undefined;
    const method = Object.entries(ConfChangeType).find(([, value]) => value === change?.type)?.[0];
    return {
      types: ["ConfigChange"],
      text:
        change === undefined ? "conf\t???" : `conf\tmethod=${method ?? change.type} id=${change.nodeId.toString(16)}`,
    };
  }
  const request = readAs(InternalRaftRequest, data);
  if (request !== undefined) {
    // never print a password
    if (request.authUserChangePassword?.password) request.authUserChangePassword.password = "<value removed>";
    const kinds = Object.entries(REQUESTS).flatMap(([name, field]) => (request[field] === undefined ? [] : [name]));
    return {
      types: ["Normal", "InternalRaftRequest", ...kinds],
      text: `norm\t${messageText(InternalRaftRequest, request)}`,
    };
  }
  const old = readAs(Request, data);
  return old === undefined
    ? { types: ["Normal"], text: "norm\t???" }
    : { types: ["Normal", "Request"], text: `norm\t${v2Text(old)}` };
}

/** @returns "" for an entry before the index `from` @throws WireError */
export function recordLine({ type, crc, data = NOTHING }: WalRecord, from: number): string {
  const line = <T>(title: string, codec: Codec<T>, indexOf: (message: T) => number): string => {
    const message = codec.decode(data);
    return indexOf(message) < from ? "" : `${title}: ${messageText(codec, message)}\n`;
  };
  if (type === recordTypes.metadata) return line("Metadata", Metadata, () => from);
  if (type === recordTypes.entry) return line("Entry", Entry, ({ index }) => index);
  if (type === recordTypes.state) return line("HardState", HardState, ({ commit }) => commit);
  if (type === recordTypes.snapshot) return line("Snapshot", Snapshot, ({ index }) => index);
  return type === recordTypes.crc ? `CRC: ${crc}\n` : `Unexpected WAL log type: ${type}\n`;
}
