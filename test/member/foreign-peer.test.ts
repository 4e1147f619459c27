/**
 * A different server (a proxy, a web server, another etcd) responds at the third member's peer URL. The other two
 * members must keep running, regardless of its responses. Only a 410 on a stream or a 403 on a message means that a
 * member was removed; see core/etcd/peer/transport.test.ts.
 */
import { type Server, type ServerResponse, createServer } from "node:http";
import { once } from "node:events";
import { afterEach, beforeEach, expect, it } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";

const random = seededRandom(7);
const noise = (length: number): Buffer => Buffer.from(Array.from({ length }, () => random.below(256)));
const frame = (length: bigint, body: Buffer): Buffer => {
  const head = Buffer.alloc(8);
  head.writeBigUInt64BE(length);
  return Buffer.concat([head, body]);
};

/** The fake peer's responses by name. It sends each in turn. */
const answers: Readonly<Record<string, (response: ServerResponse) => void>> = {
  "nothing, and hangs up": (response) => void response.socket?.destroy(),
  "no HTTP": (response) => void response.socket?.end("SSH-2.0-OpenSSH_9.2\r\n"),
  "a page": (response) =>
    void response.writeHead(200, { "Content-Type": "text/html" }).end("<html><body>It works!</body></html>"),
  "an empty list": (response) => void response.writeHead(200, { "Content-Type": "application/json" }).end("[]"),
  null: (response) => void response.writeHead(200, { "Content-Type": "application/json" }).end("null"),
  "a version that is none": (response) => void response.writeHead(200).end('{"etcdserver":"latest","etcdcluster":7}'),
  "a version of the future": (response) =>
    void response.writeHead(200).end('{"etcdserver":"99.0.0","etcdcluster":"99.0.0"}'),
  noise: (response) => void response.writeHead(200).end(noise(3000)),
  "a frame of 2^63 bytes": (response) => void response.writeHead(200).write(frame(1n << 63n, noise(64))),
  "a frame that is no message": (response) => void response.writeHead(200).write(frame(64n, noise(64))),
  "half a frame": (response) => void response.writeHead(200).end(frame(640n, noise(64))),
  "another cluster": (response) => void response.writeHead(412).end("cluster ID mismatch\n"),
  "a precondition of its own": (response) => void response.writeHead(412).end(noise(50)),
  "not found": (response) => void response.writeHead(404).end(),
  moved: (response) => void response.writeHead(302, { Location: "/" }).end(),
  "too much": (response) => void response.writeHead(503, { "Retry-After": "-1" }).end(noise(200_000)),
  "a length that it does not keep": (response) =>
    void response.writeHead(200, { "Content-Length": "1000" }).end("short", () => response.socket?.destroy()),
};

const all = Object.values(answers);

let cluster: ClusterProcesses;
let stranger: Server;
beforeEach(async () => {
  cluster = await ClusterProcesses.create();
});
afterEach(async () => {
  stranger.closeAllConnections();
  stranger.close();
  await cluster.end();
});

it("members survive any response from a peer URL", async () => {
  const [first, second, third] = [await cluster.add("m1"), await cluster.add("m2"), await cluster.add("m3")];
  // cycle through all responses for each kind of request
  const turns = new Map<string, number>();
  stranger = createServer((request, response) => {
    request.resume();
    response.on("error", () => undefined);
    const kind = request.url!.split("/").slice(0, 4).join("/");
    const turn = turns.get(kind) ?? 0;
    turns.set(kind, turn + 1);
    all[turn % all.length]!(response);
  });
  stranger.listen(third.plan.peerPort, "127.0.0.1");
  await once(stranger, "listening");
  const { initialCluster } = cluster;
  await Promise.all([first, second].map((member) => member.start(initialCluster, "new")));
  await Promise.all([first, second].map((member) => member.ready()));
  const constant = ["/raft", "/raft/stream/message", "/raft/stream/msgapp"];
  await expect
    .poll(() => Math.min(...constant.map((kind) => turns.get(kind) ?? 0)), { timeout: 120_000 })
    .toBeGreaterThanOrEqual(all.length);
  expect([first.running, second.running]).toEqual([true, true]);
  await first.puts([["still", "here"]]);
  expect(turns.get("/version")).toBeGreaterThan(0);
});
