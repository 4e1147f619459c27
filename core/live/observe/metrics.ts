/** Fetches a member's /metrics, and reads the few series that the rules use. */
import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { connect } from "node:net";
import { addAbortSignal } from "node:stream";
import { plainAddressBook } from "../../base/platform/address-book.ts";
import type { TlsDialer } from "../../base/tls/tls-dial.ts";
import { dialOptions, type Endpoint } from "../../etcd/client/endpoint.ts";
import type { Metrics } from "../observation.ts";

/** etcd's extensive metrics take less than 1 MB. */
const BYTES_MAX = 16 * 1024 * 1024;
const SAMPLE = /^(\w+)(?:\{(.*)\})? (\S+)/;

/**
 * It opens the socket itself, so that no proxy setting or redirect can lead to another address.
 * @returns the metrics, or why there are none
 */
export async function fetchMetrics(
  { target, authority }: Endpoint,
  tls: TlsDialer | undefined,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Metrics | string> {
  if ("flaw" in target) return target.flaw;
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
      const options = { path: "/metrics", headers: { host: authority }, createConnection: () => socket };
      get(options, resolve).on("error", reject);
    });
    if (response.statusCode !== 200) return `HTTP status ${response.statusCode}`;
    let text = "";
    for await (const chunk of response.setEncoding("latin1"))
      if ((text += chunk as string).length > BYTES_MAX) return "the response is too large";
    return parseMetrics(text);
  } catch (error) {
    return timedOut ? "timed out" : (error as Error).message;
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
  for (const line of text.split("\n")) {
    const [, name = "", labels = "", written] = SAMPLE.exec(line) ?? [];
    const value = Number(written);
    if (!Number.isFinite(value)) continue;
    const bound = /(?:^|,)le="([^"]+)"/.exec(labels)?.[1];
    const bucket: [number, number] = [bound === "+Inf" ? Infinity : Number(bound), value];
    if (Number.isNaN(bucket[0])) gauges.set(name, value);
    else if (name === "etcd_disk_wal_fsync_duration_seconds_bucket") walFsync.push(bucket);
    else if (name === "etcd_disk_backend_commit_duration_seconds_bucket") backendCommit.push(bucket);
    else if (name === "etcd_network_peer_round_trip_time_seconds_bucket") {
      const peer = /(?:^|,)To="([0-9a-f]+)"/.exec(labels)?.[1] ?? "";
      if (!peers.has(peer)) peers.set(peer, []);
      peers.get(peer)!.push(bucket);
    }
  }
  const started = gauges.get("process_start_time_seconds");
  return {
    startedAtMs: started === undefined ? undefined : started * 1000,
    quotaBytes: gauges.get("etcd_server_quota_backend_bytes"),
    walFsync,
    backendCommit,
    peerRoundTrip: Object.fromEntries(peers),
  };
}
