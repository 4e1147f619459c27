/** The gRPC client: `connect` for one member, `connectAll` for several with failover, `Client` for typed calls. */
import { AuthenticatedChannel } from "./authenticated-channel.ts";
import { BalancedChannel } from "./balanced-channel.ts";
import type { Channel, MemberChannel } from "./channel.ts";
import type { Credentials } from "./credentials.ts";
import { type ChannelOptions, Http2Channel } from "./http2-channel.ts";
import { type FailedAttempt, RetryingChannel } from "./retrying-channel.ts";

/** The maximum number of attempts per call in etcd's client. */
const PATIENT_ATTEMPTS = 100;

/** A channel to one endpoint. It dials on the first call, and a call fails if the endpoint is unreachable. */
export function connect(endpoint: string, options: ChannelOptions = {}): MemberChannel {
  return new Http2Channel(endpoint, options);
}

/** A channel over all endpoints, with failover; a call fails when none of them can be reached. */
export function connectAll(endpoints: readonly string[], options: ChannelOptions = {}): Channel {
  return endpoints.length === 1
    ? connect(endpoints[0]!, options)
    : connectAmong(endpoints.map((endpoint) => connect(endpoint, options)));
}

/** A channel whose member channels can be taken over by another channel. */
export interface SharedChannel extends Channel {
  /** Stops redialing, because another channel now owns the member channels. Active calls continue. */
  release(): void;
}

/** A failover channel over member channels, which are closed with it. @throws StatusError if the list is empty */
export function connectAmong(channels: readonly MemberChannel[]): SharedChannel {
  const balanced = new BalancedChannel(channels);
  const retrying = new RetryingChannel(balanced, { attemptsMax: 2 * channels.length + 1, members: channels.length });
  return Object.assign(retrying, { release: () => balanced.release() });
}

/**
 * A channel over all endpoints that behaves like etcd's client: a call waits until a member is reachable or its
 * deadline passes, and a repeatable call is attempted up to 100 times.
 * @param onFailure called for each failed attempt
 */
export function connectWaitForReady(
  endpoints: readonly string[],
  options: ChannelOptions = {},
  onFailure?: (failed: FailedAttempt) => void,
): Channel {
  const balanced = new BalancedChannel(
    endpoints.map((endpoint) => connect(endpoint, options)),
    { waitForReady: true },
  );
  return new RetryingChannel(balanced, { attemptsMax: PATIENT_ATTEMPTS, members: endpoints.length, onFailure });
}

/** A channel whose calls carry the user's token. */
export function authenticated(channel: Channel, credentials: Credentials): Channel {
  return new AuthenticatedChannel(channel, credentials);
}

export { Credentials, type User } from "./credentials.ts";
export type { CallOptions, Channel, ClientStream, MemberChannel } from "./channel.ts";
export type { ChannelOptions } from "./http2-channel.ts";
export { ConnectionError } from "./connection-error.ts";
export { Client } from "./client.ts";
export type { FailedAttempt } from "./retrying-channel.ts";
export { follow } from "./follow.ts";
export { keepLease, renewLease } from "./lease-keeper.ts";
export { type WatchListener, type Watcher, Watches } from "./watches.ts";
export { mayRepeat } from "./retry-policy.ts";
