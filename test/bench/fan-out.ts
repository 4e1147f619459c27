/**
 * Measures the latency from a put to its watchers. The watchers share the CPUs with the cluster, so they do as little
 * as possible: each receives exactly one message per put, which it counts without decoding.
 */
import { once } from "node:events";
import { connect as dial } from "node:net";
import { Http2Session } from "../../core/etcd/client/http2-session.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import type { Stream } from "../../core/base/h2/stream.ts";
import { Deframer } from "../../core/base/proto/grpc.ts";
import { WatchCreateRequest, WatchRequest } from "../../core/base/proto/gen/etcdserverpb.ts";
import { VALUE } from "./calls.ts";
import { median } from "./figures.ts";

const key = Buffer.from("bench-watch");
const createRequest = WatchRequest.encode(WatchRequest.create({ createRequest: WatchCreateRequest.create({ key }) }));
const WATCHERS_A_CONNECTION = 100;
const RECEIVE_BYTES_MAX = 1 << 30;
/** no keepalive pings */
const keepalive = { timeMs: 0, timeoutMs: 0, withoutCalls: false };

/** Opens a watch stream on a connection of its own. @param onMessage called for each message of the server */
async function watchStream(
  endpoint: string,
  onMessage: () => void,
): Promise<{ readonly session: Http2Session; readonly stream: Stream }> {
  const { hostname, port, host } = new URL(endpoint);
  const socket = dial({ host: hostname, port: Number(port), noDelay: true });
  await once(socket, "connect");
  const session = await new Promise<Http2Session>((resolve, reject) => {
    const made = new Http2Session(socket, keepalive, {
      onReady: () => resolve(made),
      onDraining: () => undefined,
      onEnd: reject,
    });
  });
  const deframer = new Deframer(RECEIVE_BYTES_MAX, onMessage);
  const headers = [
    ":method",
    "POST",
    ":scheme",
    "http",
    ":authority",
    host,
    ":path",
    "/etcdserverpb.Watch/Watch",
    "content-type",
    "application/grpc",
    "te",
    "trailers",
  ];
  const stream = session.open(headers, [], {
    onHeaders: () => undefined,
    onData: (bytes, start, end) => {
      deframer.push(bytes.subarray(start, end));
      session.consumed(stream!, end - start);
    },
    onReset: () => undefined,
    onDrain: () => undefined,
  });
  if (stream === undefined) throw new Error(`${endpoint} refused the watch stream`);
  return { session, stream };
}

/** Median time in ms from the start of a put until all watchers of its key have the event, over sequential puts. */
export async function fanOut(endpoint: string, watchers: number, puts: number): Promise<number> {
  let missing = watchers;
  let done = (): void => undefined;
  const count = (): void => {
    if (--missing === 0) done();
  };
  const allCreated = new Promise<void>((resolve) => (done = resolve));
  const streams = await Promise.all(
    Array.from({ length: Math.ceil(watchers / WATCHERS_A_CONNECTION) }, () => watchStream(endpoint, count)),
  );
  for (let watcher = 0; watcher < watchers; watcher++) {
    const { session, stream } = streams[watcher % streams.length]!;
    session.send(stream, createRequest, false);
  }
  await allCreated;
  const client = new Client(connect(endpoint));
  const times: number[] = [];
  for (let round = 0; round < puts; round++) {
    missing = watchers;
    const all = new Promise<void>((resolve) => (done = resolve));
    const started = performance.now();
    await Promise.all([all, client.put({ key, value: VALUE })]);
    times.push(performance.now() - started);
  }
  for (const { session } of streams) session.destroy();
  client.channel.close();
  return median(times);
}
