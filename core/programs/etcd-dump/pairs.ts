/** Formats the key-value pairs of etcd's buckets as lines, raw or decoded. */
import { isRevision, isTombstone, mainOf, subOf } from "../../etcd/mvcc/revision.ts";
import { Permission, Role, User, UserAddOptions } from "../../base/proto/gen/authpb.ts";
import { Lease } from "../../base/proto/gen/leasepb.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { goQuote } from "../go/quote.ts";
import { messageText } from "./message-text.ts";

/** @returns undefined if there is nothing to decode @throws WireError */
type Decoder = (key: Buffer, value: Buffer) => string | undefined;

const pair = (key: Buffer, shown: string | bigint): string => `key=${goQuote(key)}, value=${shown}`;

const DECODERS = new Map<string, Decoder>(
  Object.entries({
    key(key, value) {
      if (!isRevision(key)) return undefined;
      const { key: name, value: text, createRevision, modRevision, version } = KeyValue.decode(value);
      const revision = `{Revision:{Main:${mainOf(key)} Sub:${subOf(key)}} tombstone:${isTombstone(key)}}`;
      return `rev=${revision}, value=[key ${goQuote(name)} | val ${goQuote(text)} | created ${createRevision} | mod ${modRevision} | ver ${version}]`;
    },
    lease(key, value) {
      const { TTL, remainingTTL } = Lease.decode(value);
      return `lease ID=${key.toString("hex")}, TTL=${TTL}s, remaining TTL=${remainingTTL}s`;
    },
    meta(key, value) {
      if (/^(consistent_index|term)$/.test(key.toString()) && value.length >= 8)
        return pair(key, value.readBigUInt64BE());
      return key.toString().endsWith("CompactRev") && isRevision(value)
        ? pair(key, `{${mainOf(value)} ${subOf(value)}}`)
        : undefined;
    },
    auth: (key, value) =>
      pair(
        key,
        key.toString() === "authRevision" && value.length >= 8 ? value.readBigUInt64BE() : `[${value.join(" ")}]`,
      ),
    authRoles(_key, value) {
      const { name, keyPermission } = Role.decode(value);
      return `role=${goQuote(name)}, keyPermission=[${keyPermission.map((one) => messageText(Permission, one)).join(" ")}]`;
    },
    authUsers(_key, value) {
      const { name, roles, options } = User.decode(value);
      return `user=${goQuote(name)}, roles=[${roles.map(goQuote).join(" ")}], option=${options === undefined ? "<nil>" : messageText(UserAddOptions, options)}`;
    },
  } satisfies Record<string, Decoder>),
);

/** @param bucket selects the decoder; undefined prints the raw pair */
export function pairLine(key: Buffer, value: Buffer, bucket: string | undefined): string {
  return `${DECODERS.get(bucket ?? "")?.(key, value) ?? pair(key, goQuote(value))}\n`;
}
