/**
 * Collects the API servers' reports: the current state of each, and their recent requests. Bounded; the oldest are
 * evicted first.
 */
import type {
  ApiserverRecord,
  ApiserverMessage,
  CachesFact,
  EtcdEventFact,
  StreamFact,
  SentEventFact,
} from "../../base/probe/apiserver-channel.ts";
import { isUserRequest, retainedRequests } from "../../contract/kubernetes/request-groups.ts";
import type { ApiserverView, KubeRequest } from "../../contract/kubernetes/state.ts";

const HEARD_MAX = 6000;
const REPORTED_MAX = 6000;
/** Maximum closed streams that are still shown per API server. */
const ENDED_MAX = 40;
const STREAMS_MAX = 600;

export type WatchCacheUpdate = Pick<EtcdEventFact, "at" | "key" | "revision"> & { readonly host: string };
export type WatchDelivery = Pick<SentEventFact, "at" | "stream" | "revision"> & { readonly host: string } & Pick<
    StreamFact,
    "from" | "agent" | "command"
  >;

/** The state of one API server process. */
interface Server {
  readonly host: string;
  readonly life: number;
  at: number;
  runs: boolean;
  readonly hello: ApiserverView["hello"];
  readonly auditLog: string | undefined;
  caches: CachesFact | undefined;
  readonly streams: Map<number, StreamFact>;
  missed: number;
}

export class Apiservers {
  private readonly servers = new Map<string, Server>();
  private lives = 0;
  /** in order of completion */
  requests: readonly KubeRequest[] = [];
  readonly heard: WatchCacheUpdate[] = [];
  readonly reported: WatchDelivery[] = [];

  constructor(private readonly now: () => number) {}

  /** @returns the requests reported in this message */
  accept(host: string, word: ApiserverMessage): readonly KubeRequest[] {
    if (word.type === "hello") {
      const { type: _, etcdCas: __, auditLog, ...hello } = word;
      this.servers.set(host, {
        host,
        life: ++this.lives,
        at: this.now(),
        runs: true,
        hello,
        auditLog,
        caches: undefined,
        streams: new Map(),
        missed: 0,
      });
      return [];
    }
    const server = this.servers.get(host);
    if (server === undefined) return [];
    server.at = this.now();
    server.missed += word.dropped;
    const requests: KubeRequest[] = [];
    for (const record of word.records) {
      if (record.kind === "request") requests.push({ ...record, host, life: server.life });
      else this.acceptOne(server, record);
    }
    if (requests.length > 0) this.requests = retainedRequests(this.requests, requests);
    return requests;
  }

  /** @returns whether the state changed */
  turned(host: string, runs: boolean): boolean {
    const server = this.servers.get(host);
    if (server === undefined || server.runs === runs) return false;
    server.runs = runs;
    return true;
  }

  auditLogOf(host: string): string | undefined {
    return this.servers.get(host)?.auditLog;
  }

  hasStaleCaches(host: string): boolean {
    const server = this.servers.get(host);
    return server?.runs === true && (server.caches?.etcd.forgotten ?? 0) > 0;
  }

  views(): ApiserverView[] {
    return [...this.servers.values()].map(({ host, life, at, runs, hello, caches, streams, missed }) => ({
      host,
      life,
      at,
      runs,
      hello,
      caches: caches?.caches ?? [],
      etcd: caches?.etcd ?? null,
      streams: [...streams.values()],
      missed,
    }));
  }

  /** The API servers' etcd prefix; Kubernetes' default until one has reported it. */
  get root(): string {
    return [...this.servers.values()].at(-1)?.hello.root ?? "/registry";
  }

  private acceptOne(server: Server, record: Exclude<ApiserverRecord, { readonly kind: "request" }>): void {
    const { host } = server;
    switch (record.kind) {
      case "caches":
        server.caches = record;
        return;
      case "heard":
        keep(this.heard, [{ host, at: record.at, key: record.key, revision: record.revision }], HEARD_MAX);
        return;
      case "told": {
        const stream = server.streams.get(record.stream);
        if (stream === undefined) return;
        const { from, agent, command } = stream;
        keep(
          this.reported,
          [{ host, at: record.at, stream: record.stream, revision: record.revision, from, agent, command }],
          REPORTED_MAX,
        );
        return;
      }
      case "embedded":
      case "traffic":
      case "watches":
        return;
      case "stream":
        if (server.streams.has(record.id) || server.streams.size < STREAMS_MAX) server.streams.set(record.id, record);
        if (record.endedAt !== null) forgetEnded(server.streams);
    }
  }
}

/** A component that restarts closes dozens of watches, which must not evict a user's watch or a 410. */
function forgetEnded(streams: Map<number, StreamFact>): void {
  const worth = (stream: StreamFact): number => (isUserRequest(stream) ? 2 : Number(stream.expired === true));
  const ended = [...streams.values()]
    .filter((stream) => stream.endedAt !== null)
    .sort((a, b) => worth(a) - worth(b) || a.endedAt! - b.endedAt!);
  for (const stream of ended.slice(0, Math.max(0, ended.length - ENDED_MAX))) streams.delete(stream.id);
}

function keep<T>(all: T[], more: readonly T[], most: number): void {
  all.push(...more);
  // trim in batches, because shifting a long list for every item would cost more than the extra quarter
  if (all.length > most * 1.25) all.splice(0, all.length - most);
}
