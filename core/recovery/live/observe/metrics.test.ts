import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it, onTestFinished } from "vitest";
import { noTls } from "../../../base/tls/tls-info.ts";
import { parseEndpoint } from "../../../etcd/client/endpoint.ts";
import { RECORDED_METRICS } from "../testing/observations.ts";
import { fetchMetrics, fetchMetricsAt, parseMetrics } from "./metrics.ts";

async function serve(listener: RequestListener): Promise<string> {
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close().closeAllConnections());
  await once(server, "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const fetched = (url: string, timeoutMs = 60_000) =>
  fetchMetrics(parseEndpoint(url), undefined, timeoutMs, new AbortController().signal);

it("reads etcd's histograms and gauges", async () => {
  const metrics = parseMetrics(RECORDED_METRICS);
  expect(metrics.quotaBytes).toBe(2 ** 31);
  expect(metrics.startedAtMs).toBeGreaterThan(Date.UTC(2026, 0));
  expect([metrics.walFsync[0]![0], metrics.walFsync.at(-1)]).toEqual([0.001, [Infinity, 130]]);
  expect(metrics.backendCommit).toHaveLength(15);
  expect(await fetched(await serve((_, response) => response.end(RECORDED_METRICS)))).toEqual(metrics);
});

it("keeps the peers apart, and skips lines that it cannot read", () => {
  const name = "etcd_network_peer_round_trip_time_seconds_bucket";
  const lines = [
    `${name}{To="a1",le="0.1"} 3`,
    `${name}{To="b2",le="+Inf"} 1e+06`,
    `${name}{To="c3",le="1"} NaN`,
    "<html>",
  ];
  expect(parseMetrics(lines.join("\n")).peerRoundTrip).toEqual({ a1: [[0.1, 3]], b2: [[Infinity, 1e6]] });
});

it("counts only the peers that are connected now", () => {
  const peer = (id: string, value: number): string => `etcd_network_active_peers{Local="a1",Remote="${id}"} ${value}`;
  expect(parseMetrics(`${peer("b2", 1)}\n${peer("c3", 0)}`).activePeers).toEqual(["b2"]);
});

it("reads the path of a URL, and refuses the metrics of another program", async () => {
  const url = await serve((request, response) => response.end(request.url === "/etcd" ? RECORDED_METRICS : "up 1"));
  const at = (path: string) => fetchMetricsAt(url + path, noTls, 60_000, new AbortController().signal);
  expect(await at("/etcd")).toEqual(parseMetrics(RECORDED_METRICS));
  expect(await at("")).toEqual({ unavailable: "the response is not the metrics of an etcd member" });
});

it("follows no redirect", async () => {
  let requests = 0;
  const location = await serve((_, response) => response.end(String(++requests)));
  expect(await fetched(await serve((_, response) => response.writeHead(302, { location }).end()))).toEqual({
    unavailable: "HTTP status 302",
  });
  expect(requests).toBe(0);
});

it("gives up on a response that does not end or is too large", async () => {
  expect(await fetched(await serve((_, response) => response.write("a")), 100)).toEqual({ unavailable: "timed out" });
  expect(await fetched(await serve((_, response) => response.end(Buffer.alloc(17 << 20))))).toEqual({
    unavailable: "the response is too large",
  });
});
