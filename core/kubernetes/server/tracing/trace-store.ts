/** A store wrapper that records each call in the current request's trace, and tracks the observed state of etcd. */
import type { Client } from "../../../etcd/client/index.ts";
import type { EtcdOperation } from "../../../base/probe/apiserver-channel.ts";
import type { KeyValue, KeyValueStore, KeyWatchListener, Page, Written } from "../storage/key-value-store.ts";
import { StoreError } from "../storage/key-value-store.ts";
import type { Trace } from "./trace.ts";

type Found = Pick<EtcdOperation, "revision" | "found" | "keys"> & { readonly conflict?: boolean };

export type StoreTrace = Pick<Trace, "sight" | "on" | "current" | "now" | "add">;

/**
 * The trace for a secondary etcd. Its calls are recorded, but its revisions are unrelated to those of the main etcd.
 */
export function secondaryStoreTrace(trace: Trace): StoreTrace {
  return {
    sight: { ...trace.sight },
    on: false,
    get current() {
      return trace.current;
    },
    now: () => trace.now(),
    add: () => undefined,
  };
}

export class TraceStore implements KeyValueStore {
  constructor(
    private readonly inner: KeyValueStore,
    private readonly trace: StoreTrace,
  ) {}

  get(key: string): Promise<{ readonly found: KeyValue | undefined; readonly revision: number }> {
    return note(this.trace, "get", key, 0, this.inner.get(key), ({ found, revision }) => ({
      revision,
      found: found?.modRevision ?? 0,
      keys: found === undefined ? 0 : 1,
    }));
  }

  range(start: string, end: string, limit: number, revision: number): Promise<Page> {
    return note(this.trace, "range", start, revision, this.inner.range(start, end, limit, revision), (page) => ({
      revision: page.revision,
      found: 0,
      keys: page.items.length,
    }));
  }

  put(key: string, atRevision: number, value: Buffer, ttl: number): Promise<Written> {
    return note(this.trace, "put", key, atRevision, this.inner.put(key, atRevision, value, ttl), written);
  }

  delete(key: string, atRevision: number): Promise<Written> {
    return note(this.trace, "delete", key, atRevision, this.inner.delete(key, atRevision), written);
  }

  watch(prefix: string, fromRevision: number, listener: KeyWatchListener): { cancel(): void } {
    return this.inner.watch(prefix, fromRevision, {
      events: (events) => {
        const at = this.trace.now();
        // a watch that is catching up reports old revisions
        answered(this.trace, Math.max(this.trace.sight.revision, events.at(-1)?.revision ?? 0), at);
        if (this.trace.on)
          for (const { key, revision, type, created } of events)
            this.trace.add({ kind: "heard", at, key, revision, type, created });
        listener.events(events);
      },
      progress: (revision) => {
        answered(this.trace, Math.max(this.trace.sight.revision, revision), this.trace.now());
        listener.progress(revision);
      },
      failed: (error) => listener.failed(error),
    });
  }

  askProgress(prefix: string): void {
    this.inner.askProgress(prefix);
  }
}

/** Traces the client's lease grants too. Most objects with a TTL share a lease and cause no grant. */
export function tracedGrants(client: Pick<Client, "leaseGrant">, trace: StoreTrace): Pick<Client, "leaseGrant"> {
  return {
    leaseGrant: (request, options) =>
      note(trace, "lease", "", 0, client.leaseGrant(request, options), () => ({ revision: 0, found: 0, keys: 0 })),
  };
}

async function note<T>(
  trace: StoreTrace,
  op: EtcdOperation["op"],
  key: string,
  asked: number,
  call: Promise<T>,
  read: (answer: T) => Found,
): Promise<T> {
  const at = trace.now();
  // capture the calling request now, because the response may arrive after tracing has stopped
  const act = trace.current;
  const writes = op === "put" || op === "delete";
  if (act !== undefined) act.stages.etcdCalls++;
  try {
    const answer = await call;
    const { conflict = false, ...found } = read(answer);
    const now = trace.now();
    answered(trace, found.revision, now, at);
    if (writes && !conflict) trace.sight.refused = "";
    act?.did({ op, key, asked, ...found, at, ms: now - at, outcome: conflict ? "conflict" : "done", error: "" });
    return answer;
  } catch (error) {
    const now = trace.now();
    const message = error instanceof Error ? error.message : String(error);
    const code = error instanceof StoreError ? error.code : "other";
    if (code === "unavailable") Object.assign(trace.sight, { failure: message, failedAt: now });
    // a store that serves reads but rejects writes has an alarm or no quorum
    if (writes && (code === "unavailable" || code === "other")) trace.sight.refused = message;
    act?.did({
      op,
      key,
      asked,
      revision: 0,
      found: 0,
      keys: 0,
      at,
      ms: now - at,
      outcome: code === "other" ? "refused" : code,
      error: message,
    });
    throw error;
  } finally {
    if (act !== undefined) act.stages.etcdCalls--;
  }
}

/** @param asked when the call started, so that an out-of-order response is not mistaken for a revision rollback */
function answered({ sight }: StoreTrace, revision: number, at: number, asked = at): void {
  if (revision === 0 || (revision < sight.revision && asked <= sight.answeredAt)) return;
  if (revision < sight.revision) sight.forgotten = sight.highest;
  sight.answeredAt = at;
  sight.failure = "";
  sight.revision = revision;
  if (revision > sight.highest) sight.highest = revision;
}

function written(answer: Written): Found {
  if (answer.done) return { revision: answer.revision, found: 0, keys: 0 };
  return { revision: answer.revision, found: answer.current?.modRevision ?? 0, keys: 0, conflict: true };
}
