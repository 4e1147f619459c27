/** Exposes one watch as an async sequence of responses, reconnecting as needed. */
import type { StatusError } from "../../base/proto/errors.ts";
import type { WatchCreateRequest, WatchResponse } from "../../base/proto/gen/etcdserverpb.ts";
import type { Channel } from "./channel.ts";
import { Watches } from "./watches.ts";

export interface FollowOptions {
  readonly metadata?: Readonly<Record<string, string>>;
  /** stops the sequence */
  readonly signal?: AbortSignal;
}

/**
 * Yields all responses except the `created` one. A `canceled` response is the last.
 * @throws StatusError if the stream fails permanently
 */
export async function* follow(
  channel: Channel,
  request: Partial<WatchCreateRequest>,
  { metadata = {}, signal }: FollowOptions = {},
): AsyncGenerator<WatchResponse> {
  const watches = new Watches(channel);
  const seen: { next: WatchResponse | undefined; failure: StatusError | undefined } = {
    next: undefined,
    failure: undefined,
  };
  let wake = nothing;
  let taken = nothing;
  const woken = (): void => wake();
  signal?.addEventListener("abort", woken);
  watches.watch(request, metadata, {
    heard(response) {
      if (response.created && !response.canceled) return undefined;
      seen.next = response;
      woken();
      // Backpressure: the next response is read only after this one has been consumed.
      return new Promise<void>((resolve) => {
        taken = resolve;
      });
    },
    failed(error) {
      seen.failure = error;
      woken();
    },
  });
  try {
    while (signal?.aborted !== true) {
      const { next, failure } = seen;
      if (next !== undefined) {
        seen.next = undefined;
        yield next;
        taken();
        if (next.canceled) return;
      } else if (failure !== undefined) {
        throw failure;
      } else {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
    }
  } finally {
    signal?.removeEventListener("abort", woken);
    watches.close();
    taken();
  }
}

const nothing = (): void => undefined;
