/** Lists one page of the keys under a prefix. Values are read only when their sizes are needed and not yet known. */
import type { Client } from "../../etcd/client/index.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { Commands, KeySummary } from "../../contract/protocol.ts";
import { rangeAt, rangePages } from "./range-pages.ts";

/** Limit on the values that are read only for their sizes: a few pages of large ones. */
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
    lease: kv.lease === 0n ? "" : idHex(kv.lease),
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
  // for a later page, the store counts only the keys after the cursor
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
