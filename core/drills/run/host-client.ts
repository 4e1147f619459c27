/** Creates the drill's own etcd client for a host, which follows the member's current URL and TLS settings. */
import { Client } from "../../etcd/client/index.ts";
import { HostChannel, type ChannelTarget } from "../../hosts/host-channel.ts";

/** etcd closes the connection of a client that pings more often than every 5 s (--grpc-keepalive-min-time). */
const KEEPALIVE_MS = 7000;
/**
 * Long enough for a TLS handshake on a busy laptop: a check must not fail for that. Each call has its own, shorter
 * deadline.
 */
const DIAL_MS = 10_000;

export function clientOf(host: ChannelTarget): Client {
  const reached: ChannelTarget = {
    get access() {
      return host.access;
    },
    addressBook: host.addressBook,
    files: host.files,
    clock: host.clock,
    // send requests to learners too; the drill handles their errors
    member: { isLearner: false },
  };
  return new Client(
    new HostChannel(reached, { dialTimeoutMs: DIAL_MS, keepaliveTimeMs: KEEPALIVE_MS, keepaliveTimeoutMs: 2000 }),
  );
}
