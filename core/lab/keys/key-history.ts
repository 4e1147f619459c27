/**
 * A key's history, newest first. Each version names the revision before which the one before it stood, so its present life is read step by
 * step, at a cost that does not depend on the store. Earlier lives only a watch from the past tells, which has to pass all that was ever written.
 */
import type { Client } from "../../etcd/client/index.ts";
import { EtcdError, StatusError } from "../../base/proto/errors.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { CommandError } from "../../contract/host.ts";
import type { Commands, KeyRevision } from "../../contract/protocol.ts";
import { rangeAt } from "./range-pages.ts";

type History = Commands["keys.history"]["reply"];

/** Earlier lives are searched for at most so long. */
const SEARCH_MS = 2000;
/** A watch that has not caught up does not answer a question for its progress: it is asked again. */
const PROGRESS_MS = 25;
const EVENT_DELETE = 1;
/** Of all values, in base64: older ones than fit are named without them. */
const CHARS_MAX = 4 * 1024 * 1024;
const COMPACTED = new EtcdError("Compacted").message;

/** The newest has its value however long it is. */
function withoutLong(newestFirst: readonly KeyRevision[]): KeyRevision[] {
  let chars = 0;
  return newestFirst.map((step, at) => {
    chars += step.unkept === true ? CHARS_MAX : step.value.length;
    return chars > CHARS_MAX && at > 0 && step.value !== "" ? { ...step, value: "", unkept: true } : step;
  });
}

/** Back to its creation, the last compaction or the limit. */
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
  /** the first revision that is not wanted */
  readonly before: number;
  readonly limit: number;
  readonly signal: AbortSignal;
}

/** @returns the steps; or the revision of a compaction that lies behind `from`; null: the signal came first */
async function watched(
  client: Client,
  { key, from, before, limit, signal }: Search,
): Promise<KeyRevision[] | number | null> {
  let steps: KeyRevision[] = [];
  const stream = client.watch({ signal });
  let asking: NodeJS.Timeout | undefined;
  // a stream that has ended says so where it is read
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
      const news = events.flatMap(({ type, kv }): KeyRevision[] => {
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
      steps = withoutLong([...news.reverse(), ...steps].slice(0, limit));
      if (news.length < events.length) return steps;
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
  // a watch from the very beginning is refused with the revision of the last compaction
  for (let compactRevision = 0; ;) {
    const from = compactRevision + 1;
    const earlier =
      from >= before ? [] : await watched(client, { key, from, before, limit: limit - life.length, signal });
    if (typeof earlier === "number") compactRevision = earlier;
    // of a search that was cut short the newest are missing: the rest would seem to join on
    else
      return {
        revisions: withoutLong([...life, ...(earlier ?? [])]),
        compactRevision,
        ...(earlier === null && { unsearched: true }),
      };
  }
}
