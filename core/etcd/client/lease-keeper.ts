/** Keeps a lease alive, reconnecting as needed (etcd client/v3/lease.go: KeepAlive). */
import { Code, StatusError } from "../../base/proto/errors.ts";
import { LeaseKeepAliveRequest, type LeaseKeepAliveResponse, LeaseService } from "../../base/proto/gen/etcdserverpb.ts";
import type { Channel, ClientStream } from "./channel.ts";
import { pause } from "../../base/platform/pause.ts";

/** Delay before reopening a stream, and minimum delay between renewals, ms. */
const PAUSE_MS = 500;

type KeepAliveStream = ClientStream<LeaseKeepAliveRequest, LeaseKeepAliveResponse>;

/**
 * Renews every third of the TTL. Stops when the lease is gone, when no renewal has succeeded for a full TTL, or when
 * the signal aborts.
 * @param firstMs timeout for the first response
 */
export async function* keepLease(
  channel: Channel,
  ID: bigint,
  firstMs: number,
  signal: AbortSignal,
): AsyncGenerator<LeaseKeepAliveResponse> {
  let endsAt = performance.now() + firstMs;
  const over = (): boolean => signal.aborted || performance.now() >= endsAt;
  while (!over()) {
    const stop = new AbortController();
    const end = (): void => stop.abort();
    signal.addEventListener("abort", end, { once: true });
    const stream: KeepAliveStream = channel.stream(LeaseService.LeaseKeepAlive, {
      metadata: { hasleader: "true" },
      signal: stop.signal,
    });
    const answers = stream.responses[Symbol.asyncIterator]();
    try {
      for (;;) {
        const late = setTimeout(end, Math.max(0, endsAt - performance.now()));
        // A closed stream reports its error to the reader.
        stream.write(LeaseKeepAliveRequest.create({ ID })).catch(() => undefined);
        const answer = await answers.next().finally(() => clearTimeout(late));
        if (answer.done === true) break;
        const response = answer.value;
        if (response.TTL <= 0) return;
        endsAt = performance.now() + response.TTL * 1000;
        yield response;
        await pause(Math.max(PAUSE_MS, (response.TTL * 1000) / 3), signal);
        if (signal.aborted) return;
      }
    } catch (error) {
      // The lease outlives a failed stream, so retry on a new one.
      if (!(error instanceof StatusError)) throw error;
    } finally {
      signal.removeEventListener("abort", end);
      stream.cancel();
    }
    if (!over()) await pause(Math.min(PAUSE_MS, endsAt - performance.now()), signal);
  }
}

/** Renews a lease once, reconnecting as needed. @throws StatusError if reconnecting would not help */
export async function renewLease(channel: Channel, ID: bigint, signal: AbortSignal): Promise<LeaseKeepAliveResponse> {
  for (;;) {
    const stream: KeepAliveStream = channel.stream(LeaseService.LeaseKeepAlive, { signal });
    try {
      // A closed stream reports its error to the reader.
      stream.write(LeaseKeepAliveRequest.create({ ID })).catch(() => undefined);
      for await (const response of stream.responses) return response;
    } catch (error) {
      if (!(error instanceof StatusError) || (error.code !== Code.Unavailable && error.code !== Code.Internal))
        throw error;
    } finally {
      stream.cancel();
    }
    await pause(PAUSE_MS, signal);
  }
}
