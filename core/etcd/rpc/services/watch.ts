/** etcdserverpb.Watch (etcd server/etcdserver/api/v3rpc/watch.go): one `WatchSession` for each stream. */
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { EtcdError } from "../../../base/proto/errors.ts";
import { type WatchRequest, WatchService } from "../../../base/proto/gen/etcdserverpb.ts";
import type { Log } from "../../server/log.ts";
import type { WatchTimes } from "../metrics/watch-times.ts";
import type { ServiceBuilder } from "../service-builder.ts";
import { ProgressTimers } from "./progress-timers.ts";
import { WatchEncoder } from "./watch-encoder.ts";
import { WatchSession } from "./watch-session.ts";

export interface WatchLimits {
  /** responses of watchers that asked for fragments are split at this size, bytes: max-request-bytes + 512 KiB */
  readonly fragmentBytesMax: number;
  /** watch-progress-notify-interval, ms */
  readonly progressIntervalMs: number;
}

/** Shortest progress interval that etcd allows, ms. */
const PROGRESS_INTERVAL_MIN_MS = 100;

export function addWatch(builder: ServiceBuilder, limits: WatchLimits, times: WatchTimes, log: Log): void {
  const { server } = builder;
  const bytes = new WatchEncoder(server);
  const interval = Math.max(limits.progressIntervalMs, PROGRESS_INTERVAL_MIN_MS);
  if (interval > limits.progressIntervalMs)
    log.warn("adjusting watch progress notify interval to minimum period", {
      "min-watch-progress-notify-interval": `${interval}ms`,
    });
  const progress = new ProgressTimers(nodeClock, interval);
  builder.bidirectional(WatchService.Watch, async (stream, context) => {
    const session = new WatchSession(
      server,
      (response) => stream.call.send(response),
      () => stream.call.flush?.(),
      bytes,
      limits.fragmentBytesMax,
      context,
      times,
    );
    const timer = progress.every(() => session.notifyProgress());
    // once a client has closed its sending side, only the signal reports its disconnect
    const close = (): void => session.close();
    context.signal.addEventListener("abort", close, { once: true });
    try {
      const pump = session.pump();
      // a client that has half-closed the stream (as the gateway does at the end of a body) still gets its events
      await Promise.race([pump, serve(session, stream.requests).then(() => pump)]);
    } finally {
      timer.cancel();
      context.signal.removeEventListener("abort", close);
      session.close();
    }
    // The pump stopped because the call was canceled or the member is stopping. etcd's client treats a stream that
    // closes without an error as the end of the watch, but resumes on another member after Unavailable.
    context.signal.throwIfAborted();
    throw new EtcdError("Stopped");
  });
}

async function serve(session: WatchSession, requests: AsyncIterable<WatchRequest>): Promise<void> {
  for await (const request of requests) await session.take(request);
}
