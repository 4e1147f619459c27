/**
 * The proxy's watches on the members. They survive reconnects (`core/etcd/client/watches.ts`) and apply the proxy's
 * namespace.
 */
import { type Channel, type Watcher, type WatchListener, Watches } from "../client/index.ts";
import type { WatchResponse } from "../../base/proto/gen/etcdserverpb.ts";
import type { Event } from "../../base/proto/gen/mvccpb.ts";
import type { KeyNamespace } from "./key-namespace.ts";

export interface UpstreamWatchOptions {
  readonly key: Buffer;
  readonly rangeEnd: Buffer;
  /** 0: start at the current revision */
  readonly startRevision: number;
  /** token and hasleader; watchers with equal metadata share a stream */
  readonly metadata: Readonly<Record<string, string>>;
}

export class UpstreamWatches {
  private readonly watches: Watches;

  /** @param space the namespace of requests and responses; undefined: none */
  constructor(
    channel: Channel,
    private readonly space: KeyNamespace | undefined,
  ) {
    this.watches = new Watches(channel);
  }

  watch({ key, rangeEnd, startRevision, metadata }: UpstreamWatchOptions, listener: WatchListener): Watcher {
    const where = this.space?.inside(key, rangeEnd) ?? { key, rangeEnd };
    const request = { ...where, startRevision, progressNotify: true, prevKv: true };
    return this.watches.watch(request, metadata, {
      heard: (response) => listener.heard(this.outside(response)),
      failed: (error) => listener.failed(error),
    });
  }

  close(): void {
    this.watches.close();
  }

  private outside(response: WatchResponse): WatchResponse {
    const { space } = this;
    if (space === undefined || response.events.length === 0) return response;
    return {
      ...response,
      events: response.events.map((event): Event => ({
        ...event,
        kv: space.outside(event.kv),
        prevKv: space.outside(event.prevKv),
      })),
    };
  }
}
