/** Fetches a member's /metrics, and reads the few series that the rules use. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { addAbortSignal } from "node:stream";
import { plainAddressBook } from "../../../base/platform/address-book.ts";
import { connect } from "../../../base/platform/confinement/sockets.ts";
import { TlsDialer } from "../../../base/tls/tls-dial.ts";
import type { TlsInfo } from "../../../base/tls/tls-info.ts";
import { dialOptions, type Endpoint, parseEndpoint } from "../../../etcd/client/endpoint.ts";
import type { Unavailable } from "../../findings/index.ts";
import type { Metrics } from "../observation.ts";

/** etcd's extensive metrics take less than 1 MB. */
const BYTES_MAX = 16 * 1024 * 1024;
const SAMPLE = /^(\w+)(?:\{(.*)\})? (\S+)/;

/** What a port does that serves only gRPC, as the client port does if etcd has --listen-client-http-urls. */
const NOT_HTTP = /^Parse Error|socket hang up|ECONNRESET|no application protocol/;

/** @param url without a path, /metrics is read @throws TlsError if the TLS files are unusable */
export function fetchMetricsAt(
  url: string,
  tls: TlsInfo,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Metrics | Unavailable> {
  const { protocol, hostname, port, pathname, search } = new URL(url);
  const dialer = protocol === "https:" ? new TlsDialer(tls, ["http/1.1"]) : undefined;
  const address = parseEndpoint(`${protocol}//${hostname}:${port || (dialer === undefined ? 80 : 443)}`);
  return fetchMetrics(address, dialer, timeoutMs, signal, (pathname === "/" ? "/metrics" : pathname) + search);
}

/**
 * It opens the socket itself, so that no proxy setting or redirect can lead to another address.
 * @returns the metrics, or why there are none
 */
export async function fetchMetrics(
  { target, authority }: Endpoint,
  tls: TlsDialer | undefined,
  timeoutMs: number,
  signal: AbortSignal,
  path = "/metrics",
): Promise<Metrics | Unavailable> {
  if ("flaw" in target) return { unavailable: target.flaw };
  const raw = connect(dialOptions(target, plainAddressBook));
  // The step that is waiting reports the error.
  raw.on("error", () => undefined);
  addAbortSignal(signal, raw);
  let timedOut = false;
  const timer = setTimeout(() => ((timedOut = true), raw.destroy(new Error("timed out"))), timeoutMs);
  try {
    await once(raw, "connect");
    const socket = tls === undefined ? raw : await tls.handshake(raw, "host" in target ? target.host : "localhost");
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      const options = { path, headers: { host: authority }, createConnection: () => socket };
      get(options, resolve).on("error", reject);
    });
    if (response.statusCode !== 200) return { unavailable: `HTTP status ${response.statusCode}` };
    let text = "";
    for await (const chunk of response.setEncoding("latin1"))
      if ((text += chunk as string).length > BYTES_MAX) return { unavailable: "the response is too large" };
    const metrics = parseMetrics(text);
    return metrics.memberId === undefined
      ? { unavailable: "the response is not the metrics of an etcd member" }
      : metrics;
  } catch (error) {
    if (timedOut) return { unavailable: "timed out" };
    const { message, code } = error as NodeJS.ErrnoException;
    if (code === "ECONNREFUSED") return { unavailable: "connection refused" };
    if (code === "EHOSTUNREACH") return { unavailable: "no route to host" };
    return {
      unavailable: NOT_HTTP.test(message) ? "the port does not answer HTTP requests; it may serve only gRPC" : message,
    };
  } finally {
    clearTimeout(timer);
    raw.destroy();
  }
}

/** @param text in Prometheus' text format */
export function parseMetrics(text: string): Metrics {
  const gauges = new Map<string, number>();
  const walFsync: [number, number][] = [];
  const backendCommit: [number, number][] = [];
  const peers = new Map<string, [number, number][]>();
  const activePeers: string[] = [];
  let memberId: string | undefined;
  for (const line of text.split("\n")) {
    const [, name = "", labels = "", written] = SAMPLE.exec(line) ?? [];
    const value = Number(written);
    if (!Number.isFinite(value)) continue;
    const label = (key: string): string | undefined => new RegExp(`(?:^|,)${key}="([^"]+)"`).exec(labels)?.[1];
    const bound = label("le");
    const bucket: [number, number] = [bound === "+Inf" ? Infinity : Number(bound), value];
    if (name === "etcd_server_id") memberId = label("server_id");
    else if (name === "etcd_network_active_peers" && value > 0) activePeers.push(label("Remote") ?? "");
    else if (Number.isNaN(bucket[0])) gauges.set(name, value);
    else if (name === "etcd_disk_wal_fsync_duration_seconds_bucket") walFsync.push(bucket);
    else if (name === "etcd_disk_backend_commit_duration_seconds_bucket") backendCommit.push(bucket);
    else if (name === "etcd_network_peer_round_trip_time_seconds_bucket") {
      const peer = label("To") ?? "";
      if (!peers.has(peer)) peers.set(peer, []);
      peers.get(peer)!.push(bucket);
    }
  }
  const started = gauges.get("process_start_time_seconds");
  return {
    memberId,
    activePeers,
    leaderChanges: gauges.get("etcd_server_leader_changes_seen_total"),
    startedAtMs: started === undefined ? undefined : started * 1000,
    quotaBytes: gauges.get("etcd_server_quota_backend_bytes"),
    walFsync,
    backendCommit,
    peerRoundTrip: Object.fromEntries(peers),
  };
}
