/**
 * A channel for a cluster that people break on purpose: while a majority serves, it gets an answer. Calls go round the members, and one that
 * is cut off or paused would hold every third until its time is up. So calls ask for a leader, as Kubernetes' watches do, and go to the next member
 * where there is none; a read also does where its member is silent.
 */
import type { CallOptions, Channel, ClientStream } from "../../etcd/client/index.ts";
import { EtcdError, StatusError } from "../../ground/proto/errors.ts";
import { KVService, type RangeRequest } from "../../ground/proto/gen/etcdserverpb.ts";
import type { MethodInfo } from "../../ground/proto/wire.ts";

/** Until the next member is asked: after the first refusal, at most after a later one, and after silence. */
const AGAIN_MS = 50;
const AGAIN_MS_MAX = 800;
const SILENT_MS = 1000;
const NO_LEADER = new EtcdError("NoLeader").message;

/** A member says so before it has done anything: even a write may be sent again. */
export const isNoLeader = (error: unknown): boolean => error instanceof StatusError && error.message === NO_LEADER;

const withLeader = (options: CallOptions): CallOptions => ({ ...options, metadata: { ...options.metadata, hasleader: "true" } });

export class ServingChannel implements Channel {
  readonly endpoint: string;

  constructor(private readonly inner: Channel) {
    this.endpoint = inner.endpoint;
  }

  async unary<Request, Response>(method: MethodInfo<Request, Response>, request: Request, options: CallOptions = {}): Promise<Response> {
    const isRead = (method as unknown) === KVService.Range;
    const asked = isRead && (request as RangeRequest).serializable ? options : withLeader(options);
    if (options.timeoutMs === undefined) return this.inner.unary(method, request, asked);
    const endsAt = performance.now() + options.timeoutMs;
    const over = new AbortController();
    const signal = options.signal === undefined ? over.signal : AbortSignal.any([options.signal, over.signal]);
    let next: NodeJS.Timeout | undefined;
    let refusals = 0;
    try {
      return await new Promise<Response>((resolve, reject) => {
        /** @returns whether there is time for it */
        const askIn = (ms: number): boolean => {
          clearTimeout(next);
          const inTime = !signal.aborted && performance.now() + ms + AGAIN_MS < endsAt;
          if (inTime) next = setTimeout(ask, ms);
          return inTime;
        };
        const ask = (): void => {
          if (isRead) askIn(SILENT_MS);
          this.inner.unary(method, request, { ...asked, signal, timeoutMs: Math.max(1, endsAt - performance.now()) }).then(resolve, (error: Error) => {
            if (!isNoLeader(error) || !askIn(Math.min(AGAIN_MS_MAX, AGAIN_MS * 2 ** refusals++))) reject(error);
          });
        };
        ask();
      });
    } finally {
      clearTimeout(next);
      over.abort();
    }
  }

  /** It is refused, or ends after three elections, where its member has no leader. */
  stream<Request, Response>(method: MethodInfo<Request, Response>, options: CallOptions = {}): ClientStream<Request, Response> {
    return this.inner.stream(method, withLeader(options));
  }

  close(): void {
    this.inner.close();
  }
}
