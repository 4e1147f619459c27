/** One page of the keys below a prefix. Values are read only for those sizes that are wanted and that nobody knows. */
import type { Client } from "../../etcd/client/index.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import type { Commands, KeySummary } from "../../contract/protocol.ts";
import { rangeAt, rangePages } from "./range-pages.ts";

/** Of values, read for their sizes alone: some pages of long ones. */
const BYTES_MAX = 4 * 1024 * 1024;
const ZERO = Buffer.from([0]);

/** @param key base64 */
export type KnownSize = (key: string, revision: number) => number | undefined;

export function summary(kv: KeyValue): KeySummary {
  return {
    key: kv.key.toString("base64"),
    createRevision: kv.createRevision,
    modRevision: kv.modRevision,
    version: kv.version,
    lease: kv.lease === 0n ? "" : BigInt.asUintN(64, kv.lease).toString(16),
    valueBytes: kv.value.length,
  };
}

const behind = (key: string): Buffer => Buffer.concat([Buffer.from(key, "base64"), ZERO]);

async function withSizes(client: Client, keys: readonly KeySummary[], revision: number): Promise<KeySummary[]> {
  const unknown = keys.filter((one) => one.valueBytes < 0);
  const read = new Map<string, KeySummary>();
  if (unknown.length > 0) {
    const span = { start: Buffer.from(unknown[0]!.key, "base64"), end: behind(unknown.at(-1)!.key) };
    for await (const { answer, keysOnly } of rangePages(client, { ...span, revision, bytesMax: BYTES_MAX })) {
      if (keysOnly) break;
      for (const one of answer.kvs.map(summary)) read.set(one.key, one);
    }
  }
  return keys.map((one) => read.get(one.key) ?? one);
}

/** @throws StatusError */
export async function listKeys(
  client: Client,
  args: Commands["keys.list"]["args"],
  knownSize?: KnownSize,
): Promise<Commands["keys.list"]["reply"]> {
  const prefix = Buffer.from(args.prefix, "base64");
  const all = { key: prefix.length === 0 ? ZERO : prefix, rangeEnd: prefixEnd(prefix) };
  const page = await rangeAt(client, {
    ...all,
    ...(args.after !== "" && { key: behind(args.after) }),
    limit: args.limit,
    revision: args.revision,
    keysOnly: true,
  });
  const now = page.header?.revision ?? 0;
  const revision = args.revision === 0 ? now : args.revision;
  // of a later page the store counts only what is behind it
  const { count } = args.after === "" ? page : await rangeAt(client, { ...all, revision, countOnly: true });
  const keys = page.kvs
    .map(summary)
    .map((one) => ({ ...one, valueBytes: knownSize?.(one.key, one.modRevision) ?? -1 }));
  return {
    keys: args.namesOnly === true ? keys : await withSizes(client, keys, revision),
    more: page.more,
    count,
    revision: now,
  };
}
