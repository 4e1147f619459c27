/** Lists one page of the keys under a prefix. Values are read only when their sizes are needed and not yet known. */
import type { Client } from "../../etcd/client/index.ts";
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { KeySummary } from "../../contract/keys/state.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import { type FoundKeys, searchKeys, withValues } from "./key-search.ts";
import { justAfter, rangeAt } from "./range-pages.ts";

/** Limit on the values that are read only for their sizes: a few pages of large ones. */
const BYTES_MAX = 4 * 1024 * 1024;
/** Limit on the separate ranges that are read for sizes: the first screen of a search's scattered matches. */
const RUNS_MAX = 40;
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

/** The UI shows other keys with escapes, or folds their case by Unicode rules, so it has to match them itself. */
const PLAIN = /^[ -~]*$/;

function mayContain(text: string): (key: Buffer) => boolean {
  const wanted = text.toLowerCase();
  return (key) => {
    const name = key.toString("latin1");
    return name.toLowerCase().includes(wanted) || !PLAIN.test(name);
  };
}

/** Value sizes by key (base64), for as many of the keys with an unknown size as the limits allow. */
async function readSizes(
  client: Client,
  runs: FoundKeys["runs"],
  revision: number,
  isUnknown: (kv: KeyValue) => boolean,
): Promise<ReadonlyMap<string, number>> {
  const wanted = runs.map((run) => run.filter(isUnknown)).filter((run) => run.length > 0);
  const sizes = new Map<string, number>();
  let bytes = 0;
  for await (const kvs of withValues(client, wanted.slice(0, RUNS_MAX), revision)) {
    for (const { key, value } of kvs) {
      sizes.set(key.toString("base64"), value.length);
      bytes += value.length;
    }
    if (bytes >= BYTES_MAX) break;
  }
  return sizes;
}

/** @throws StatusError */
export async function listKeys(
  client: Client,
  { prefix, after, limit, revision, namesOnly, containing = "" }: Args<"keys.list">,
  knownSize?: KnownSize,
): Promise<Reply<"keys.list">> {
  const first = prefix === "" ? ZERO : Buffer.from(prefix, "base64");
  const end = prefixEnd(Buffer.from(prefix, "base64"));
  const found = await searchKeys(client, {
    start: after === "" ? first : justAfter(Buffer.from(after, "base64")),
    end,
    revision,
    limit,
    ...(containing === "" ? { matches: () => true, examinedMax: limit } : { matches: mayContain(containing) }),
  });
  const at = revision === 0 ? found.revision : revision;
  // for a later page, the store counts only the keys after the cursor
  const { count } =
    after === "" ? found : await rangeAt(client, { key: first, rangeEnd: end, revision: at, countOnly: true });
  const known = (kv: KeyValue): number | undefined => knownSize?.(kv.key.toString("base64"), kv.modRevision);
  const sizes =
    namesOnly === true ? undefined : await readSizes(client, found.runs, at, (kv) => known(kv) === undefined);
  return {
    keys: found.runs.flat().map((kv) => {
      const one = summary(kv);
      return { ...one, valueBytes: known(kv) ?? sizes?.get(one.key) ?? -1 };
    }),
    more: found.more,
    count,
    revision: found.revision,
    ...(containing !== "" && { searched: found.searched }),
  };
}
