/**
 * Searches a key range by name, without reading values. etcd cannot search, so every key is examined: one call covers a
 * bounded part of the range, and the caller continues from where it stopped.
 */
import type { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { SearchProgress } from "../../contract/keys/state.ts";
import type { Client } from "../../etcd/client/index.ts";
import { justAfter, rangePages } from "./range-pages.ts";

/** Keys that one call examines. The UI shows progress, and can drop the search, between calls. */
const EXAMINED_MAX = 10_000;

export interface KeySearch {
  readonly start: Buffer;
  readonly end: Buffer;
  /** 0 for the current revision */
  readonly revision: number;
  /** maximum matches */
  readonly limit: number;
  readonly matches: (key: Buffer) => boolean;
  readonly examinedMax?: number;
}

export interface FoundKeys {
  /** the matches, without values; adjacent keys are in one run, which a single range can read */
  readonly runs: readonly (readonly KeyValue[])[];
  readonly searched: SearchProgress;
  /** keys remain to be examined */
  readonly more: boolean;
  /** all keys from `start` on */
  readonly count: number;
  /** the store's current revision */
  readonly revision: number;
}

/** @throws StatusError */
export async function searchKeys(
  client: Client,
  { limit, matches, examinedMax = EXAMINED_MAX, ...range }: KeySearch,
): Promise<FoundKeys> {
  const runs: KeyValue[][] = [];
  let [found, examined] = [0, 0];
  let run: KeyValue[] | undefined;
  let last: Buffer | undefined;
  let first: Pick<FoundKeys, "count" | "revision"> | undefined;
  for await (const { answer } of rangePages(client, { ...range, limit: examinedMax, bytesMax: 0 })) {
    first ??= { count: answer.count, revision: answer.header?.revision ?? 0 };
    for (const kv of answer.kvs) {
      examined++;
      last = kv.key;
      if (!matches(kv.key)) run = undefined;
      else {
        if (run === undefined) runs.push((run = []));
        run.push(kv);
        if (++found === limit) break;
      }
    }
    if (found === limit) break;
  }
  const searched = { keys: examined, last: last?.toString("base64") ?? "" };
  return { runs, searched, more: examined < first!.count, ...first! };
}

/** The keys of the runs with their values, read in small pages as the caller asks for them. @throws StatusError */
export async function* withValues(
  client: Client,
  runs: FoundKeys["runs"],
  revision: number,
): AsyncGenerator<KeyValue[]> {
  for (const run of runs)
    for await (const { answer } of rangePages(client, {
      start: run[0]!.key,
      end: justAfter(run.at(-1)!.key),
      revision,
    }))
      yield answer.kvs;
}
