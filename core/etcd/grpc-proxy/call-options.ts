/**
 * The parts of a client's call that are forwarded to the members: token, require-leader flag, deadline and
 * cancellation.
 */
import type { CallOptions } from "../client/index.ts";
import type { Call } from "../rpc/service.ts";

/**
 * Covers the rounding of timers, so that the forwarded call cannot time out before the client's deadline. etcd's client
 * would then repeat it, even if it is a write.
 */
const DEADLINE_MARGIN_MS = 5;

/** The forwarded metadata (etcd's proxy: util.go). Other keys, such as the client's API version, are not forwarded. */
export function forwardedMetadata({ metadata }: Pick<Call, "metadata">): Readonly<Record<string, string>> {
  const { token, hasleader } = metadata;
  return {
    ...(token === undefined || token === "" ? {} : { token }),
    ...(hasleader === undefined ? {} : { hasleader }),
  };
}

/** Call options for a unary call, or for a stream that is not shared with other clients. */
export function forwarded(call: Call): CallOptions {
  return {
    metadata: forwardedMetadata(call),
    signal: call.signal,
    ...(call.deadline === undefined ? {} : { timeoutMs: Math.max(0, call.deadline - Date.now()) + DEADLINE_MARGIN_MS }),
  };
}
