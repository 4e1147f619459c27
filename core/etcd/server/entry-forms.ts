/**
 * A member's attributes and the cluster version stand in the log in one of two forms: as bare v2 requests, which is how 3.4 and 3.5
 * write them, or as requests like all others, which is how 3.6 does and ours do. 3.4 ends at the new form, 3.7.1 at the old one. So each
 * peer is sent the form that it writes itself: to raft, which compares terms and indexes, it is the same entry.
 */
import { attributesRequest, readV2Request, versionRequest } from "../membership/v2-request.ts";
import {
  Attributes,
  ClusterMemberAttrSetRequest,
  ClusterVersionSetRequest,
} from "../../base/proto/gen/membershippb.ts";
import { InternalRaftRequest } from "../../base/proto/gen/internalpb.ts";
import { type Entry, EntryType, type Message, MessageType } from "../../base/proto/gen/raftpb.ts";
import { Request } from "../../base/proto/gen/v2pb.ts";
import { decodeRequest } from "./applying.ts";
import { encodeRequest } from "./request-bytes.ts";
import { type Version, parseVersion } from "./semver.ts";

type Form = "v2" | "v3";

/** The form that a program of this version can read in any case; 3.5 and 3.6 read both. */
function formFor({ major, minor }: Version): Form {
  return major === 3 && minor < 5 ? "v2" : "v3";
}

/**
 * @param version of the program that the message goes to; undefined: nobody knows yet
 * @returns what to send it; undefined: nothing before its version is known
 */
export function readableBy(message: Message, version: string | undefined): Message | undefined {
  // entries of other messages are no entries of the log: that of MsgReadIndex names a question
  if (message.type !== MessageType.MsgApp && message.type !== MessageType.MsgProp) return message;
  const { entries } = message;
  let changed: Entry[] | undefined;
  for (let at = 0; at < entries.length; at++) {
    const entry = entries[at]!;
    const form = possibleForm(entry);
    if (form === undefined) continue;
    const reader = parseVersion(version);
    if (reader !== undefined && form === formFor(reader)) continue;
    const data = form === "v2" ? toV3(entry.data!) : toV2(entry.data!);
    if (data === undefined) continue;
    if (reader === undefined) return undefined;
    changed ??= [...entries];
    changed[at] = { ...entry, data };
  }
  return changed === undefined ? message : { ...message, entries: changed };
}

/**
 * By the first bytes alone, since every entry passes here: a v2 request begins with its id. The new form begins with its header, as do
 * only requests about users and the cluster: those about keys and leases have smaller numbers, and stand before it.
 */
function possibleForm({ type, data }: Entry): Form | undefined {
  if (type !== EntryType.EntryNormal || data === undefined) return undefined;
  if (data[0] === 0x08) return "v2";
  return data[0] === 0xa2 && data[1] === 0x06 ? "v3" : undefined;
}

/** @returns undefined: it is something else */
function toV3(data: Buffer): Buffer | undefined {
  if (decodeRequest(data) !== undefined) return undefined;
  const old = Request.decode(data);
  const asked = readV2Request(old);
  if (asked === undefined) return undefined;
  const header = { ID: old.ID, username: "", authRevision: 0 };
  if ("version" in asked)
    return encodeRequest(header, { clusterVersionSet: ClusterVersionSetRequest.create({ ver: asked.version }) });
  const { name, clientUrls } = asked.attributes;
  const memberAttributes = Attributes.create({ name, clientUrls: [...clientUrls] });
  return encodeRequest(header, {
    clusterMemberAttrSet: ClusterMemberAttrSetRequest.create({ memberID: asked.memberId, memberAttributes }),
  });
}

/** @returns undefined: it is something else */
function toV2(data: Buffer): Buffer | undefined {
  const { header, clusterVersionSet, clusterMemberAttrSet } = InternalRaftRequest.decode(data);
  const id = header?.ID ?? 0n;
  if (clusterVersionSet !== undefined) return Request.encode(versionRequest(id, clusterVersionSet.ver));
  if (clusterMemberAttrSet === undefined) return undefined;
  const { name = "", clientUrls = [] } = clusterMemberAttrSet.memberAttributes ?? {};
  return Request.encode(attributesRequest(id, clusterMemberAttrSet.memberID, { name, clientUrls }));
}
