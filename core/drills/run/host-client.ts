/** A drill's own client of the member on a host, however that one lets its clients in just now. */
import { Client } from "../../etcd/client/index.ts";
import { HostChannel, type ReachedHost } from "../../hosts/host-channel.ts";

/** An etcd ends the connection of a client that pings more often than every 5 s (--grpc-keepalive-min-time). */
const KEEPALIVE_MS = 7000;
/** Long enough for a TLS handshake on a busy laptop: a check must not fail for that. Each call has its own, shorter deadline. */
const DIAL_MS = 10_000;

export function clientOf(host: ReachedHost): Client {
  const reached: ReachedHost = {
    get access() {
      return host.access;
    },
    addressBook: host.addressBook,
    files: host.files,
    clock: host.clock,
    // a drill asks learners, too: it knows what they answer
    member: { isLearner: false },
  };
  return new Client(
    new HostChannel(reached, { dialTimeoutMs: DIAL_MS, keepaliveTimeMs: KEEPALIVE_MS, keepaliveTimeoutMs: 2000 }),
  );
}
