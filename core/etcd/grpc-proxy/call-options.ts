/**
 * The parts of a client's call that are forwarded to the members: token, require-leader flag, deadline and
 * cancellation.
 */
import type { CallOptions } from "../client/index.ts";
import type { Call } from "../rpc/service.ts";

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
    ...(call.deadline === undefined ? {} : { timeoutMs: Math.max(1, call.deadline - Date.now()) }),
  };
}
