/**
 * Reads a key's history, newest first. The current generation is read one version at a time, each at the revision
 * before the next, so the cost does not depend on the size of the store. Earlier generations need a watch from a past
 * revision, which scans everything written since.
 */
import type { Client } from "../../etcd/client/index.ts";
import { EtcdError, StatusError } from "../../base/proto/errors.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { CommandError } from "../../contract/backend.ts";
import type { KeyRevision } from "../../contract/keys/state.ts";
import type { Reply } from "../../contract/commands.ts";
import { rangeAt } from "./range-pages.ts";

type History = Reply<"keys.history">;

/** Time limit of the search for earlier generations. */
const SEARCH_MS = 2000;
/** An unsynced watch ignores a progress request, so the request is repeated at this interval. */
const PROGRESS_MS = 25;
const EVENT_DELETE = 1;
/** Limit on all values together, in base64 characters. Older versions are listed without their values. */
const CHARS_MAX = 4 * 1024 * 1024;
const COMPACTED = new EtcdError("Compacted").message;

/** The newest version always keeps its value. */
function withoutLong(newestFirst: readonly KeyRevision[]): KeyRevision[] {
  let chars = 0;
  return newestFirst.map((step, at) => {
    chars += step.unkept === true ? CHARS_MAX : step.value.length;
    return chars > CHARS_MAX && at > 0 && step.value !== "" ? { ...step, value: "", unkept: true } : step;
  });
}

/** Reads back to the key's creation, the last compaction or the limit. */
async function presentLife(client: Client, key: Buffer, limit: number): Promise<KeyRevision[]> {
  const steps: KeyRevision[] = [];
  let chars = 0;
  for (let revision = 0; steps.length < limit && steps.at(-1)?.version !== 1;) {
    const keysOnly = chars > CHARS_MAX;
    const answer = await rangeAt(client, { key, revision, keysOnly }).catch((error: unknown) => {
      if (error instanceof StatusError && error.message === COMPACTED) return undefined;
      throw error;
    });
    const kv = answer?.kvs[0];
    if (kv === undefined) break;
    const value = kv.value.toString("base64");
    steps.push({
      revision: kv.modRevision,
      version: kv.version,
      value,
      deleted: false,
      ...(keysOnly && { unkept: true }),
    });
    chars += value.length;
    revision = kv.modRevision - 1;
  }
  return steps;
}

interface Search {
  readonly key: Buffer;
  readonly from: number;
  /** the first revision to exclude */
  readonly before: number;
  readonly limit: number;
  readonly signal: AbortSignal;
}

/** @returns the versions; the compaction revision if `from` has been compacted; null if aborted */
async function watched(
  client: Client,
  { key, from, before, limit, signal }: Search,
): Promise<KeyRevision[] | number | null> {
  let steps: KeyRevision[] = [];
  const stream = client.watch({ signal });
  let asking: NodeJS.Timeout | undefined;
  // errors of a closed stream surface on the reading side
  const askProgress = (): void =>
    void stream.write(pb.WatchRequest.create({ progressRequest: {} })).catch(() => undefined);
  try {
    await stream.write(
      pb.WatchRequest.create({ createRequest: pb.WatchCreateRequest.create({ key, startRevision: from }) }),
    );
    for await (const { compactRevision, canceled, cancelReason, created, events } of stream.responses) {
      if (compactRevision > 0) return compactRevision;
      if (canceled) throw new CommandError("failed", cancelReason);
      if (created) asking = setInterval(askProgress, PROGRESS_MS);
      else if (events.length === 0) return steps;
      const updates = events.flatMap(({ type, kv }): KeyRevision[] => {
        if (kv === undefined || kv.modRevision >= before) return [];
        const deleted = type === EVENT_DELETE;
        return [
          {
            revision: kv.modRevision,
            version: deleted ? 0 : kv.version,
            value: deleted ? "" : kv.value.toString("base64"),
            deleted,
          },
        ];
      });
      steps = withoutLong([...updates.reverse(), ...steps].slice(0, limit));
      if (updates.length < events.length) return steps;
    }
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    clearInterval(asking);
    stream.cancel();
  }
  return null;
}

/** @throws StatusError, CommandError */
export async function keyHistory(client: Client, key: Buffer, limit: number, searchMs = SEARCH_MS): Promise<History> {
  const life = await presentLife(client, key, limit);
  if (life.length === limit) return { revisions: withoutLong(life), compactRevision: 0 };
  const before = life.at(-1)?.revision ?? Infinity;
  const signal = AbortSignal.timeout(searchMs);
  // a watch from a compacted revision is rejected with the revision of the last compaction
  for (let compactRevision = 0; ;) {
    const from = compactRevision + 1;
    const earlier =
      from >= before ? [] : await watched(client, { key, from, before, limit: limit - life.length, signal });
    if (typeof earlier === "number") compactRevision = earlier;
    // discard the results of an incomplete search: they lack the newest versions, and the gap would not be visible
    else
      return {
        revisions: withoutLong([...life, ...(earlier ?? [])]),
        compactRevision,
        ...(earlier === null && { unsearched: true }),
      };
  }
}
