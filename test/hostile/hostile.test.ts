/**
 * Sends malformed and abusive traffic to a member, on every transport. The member must respond as etcd does or
 * disconnect the client, keep serving other clients, and keep its memory bounded. `HOSTILE_SCALE=10` uses ten times as
 * many connections and watchers.
 */
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Socket } from "node:net";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import { encodeMessageFrame } from "../../core/etcd/peer/message-frames.ts";
import { Message, MessageType } from "../../core/base/proto/gen/raftpb.ts";
import { waitUntil } from "../deadline.ts";
import { Connection, framed, Unframer } from "../peers/differential/grpc-wire.ts";
import { MemberProcess } from "../peers/harness/member-process.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { randomBytes } from "../fuzz/mutate.ts";
import {
  CALL_HEADERS,
  dial,
  headerBlock,
  http2Frame,
  PREFACE,
  residentMiB,
  stillServes,
  sendRaw,
} from "./hostile-client.ts";

const SCALE = Number(process.env.HOSTILE_SCALE ?? 1);
/** More than these tests should ever need, and less than one unbounded queue would use. */
const MEMORY_MIB_MAX = 500 * SCALE ** 0.5;

const directory = mkdtempSync(join(tmpdir(), "hostile-"));
let member: MemberProcess;
let metricsPort = 0;
const random = seededRandom(7);
const open: Socket[] = [];

beforeAll(async () => {
  const [clientPort, peerPort, metrics] = (await freePorts(3)) as [number, number, number];
  metricsPort = metrics;
  member = new MemberProcess({ name: "m1", directory, clientPort, peerPort });
  await member.start(`m1=${member.peerUrl}`, "new", [
    `--listen-metrics-urls=http://127.0.0.1:${metrics}`,
    "--log-level=error",
  ]);
  for (;;) {
    const up = await fetch(`${member.clientUrl}/health`).then(
      (answer) => answer.ok,
      () => false,
    );
    if (up) break;
    if (!member.running) throw new Error(member.output);
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
});
afterEach(async () => {
  for (const socket of open.splice(0)) socket.destroy();
  const answer = await stillServes(member.clientUrl);
  expect(`${answer.status} ${answer.message}`).toBe("0 ");
  expect(member.running).toBe(true);
  expect(residentMiB(member.pid)).toBeLessThan(MEMORY_MIB_MAX);
});
afterAll(async () => {
  await member.stop();
  rmSync(directory, { recursive: true, force: true });
});

const settings = http2Frame(4, 0, 0);
const begin = Buffer.concat([PREFACE, settings]);
const block = headerBlock(CALL_HEADERS);

describe("malformed input", () => {
  it("random bytes on every port", async () => {
    for (const port of [member.plan.clientPort, member.plan.peerPort, metricsPort])
      await Promise.all(Array.from({ length: 30 }, () => sendRaw(port, randomBytes(random, 1 + random.below(2000)))));
  });

  it("HTTP/2 truncated at any byte, and random frames after a valid preface", async () => {
    const call = Buffer.concat([
      begin,
      http2Frame(1, 4, 1, block),
      http2Frame(0, 1, 1, framed(Buffer.from("0a0161", "hex"))),
    ]);
    const cuts = Array.from({ length: call.length }, (_, length) => call.subarray(0, length)).filter(
      (_, index) => index % 3 === 0,
    );
    await Promise.all(cuts.map((cut) => sendRaw(member.plan.clientPort, cut, 50)));
    const frames = (): Buffer =>
      Buffer.concat(
        Array.from({ length: 20 }, () =>
          http2Frame(random.below(12), random.below(256), random.below(6), randomBytes(random, random.below(60))),
        ),
      );
    await Promise.all(
      Array.from({ length: 40 }, () => sendRaw(member.plan.clientPort, Buffer.concat([begin, frames()]), 100)),
    );
  });

  it("false lengths: frames of 16 MiB, messages of 4 GiB", async () => {
    await sendRaw(member.plan.clientPort, Buffer.concat([begin, http2Frame(0, 0, 1, Buffer.alloc(100), 0xffffff)]));
    const connection = new Connection(member.clientUrl);
    const answer = await connection.call("/etcdserverpb.KV/Put", Buffer.from("00ffffffff", "hex"));
    connection.close();
    expect(`${answer.status} ${answer.message}`).toBe(
      "8 grpc: received message larger than max (4294967295 vs. 2097152)",
    );
  });

  it("endless HTTP/1 headers, on every port", async () => {
    const endless = Buffer.from(
      `GET /health HTTP/1.1\r\n${Array.from({ length: 12_000 }, (_, index) => `x-${index}: ${"y".repeat(100)}\r\n`).join("")}`,
    );
    for (const port of [member.plan.clientPort, member.plan.peerPort, metricsPort]) await sendRaw(port, endless);
  });
});

describe("floods", () => {
  it("endless header fields", async () => {
    const many = headerBlock([
      ...CALL_HEADERS,
      ...Array.from({ length: 100 }, (_, index): [string, string] => [`x-${index}`, "y".repeat(100)]),
    ]);
    const frames = [
      begin,
      http2Frame(1, 0, 1, many.subarray(0, 16_000)),
      ...Array.from({ length: 500 }, () => http2Frame(9, 0, 1, Buffer.alloc(8000, 0x10))),
    ];
    await Promise.all(Array.from({ length: 5 }, () => sendRaw(member.plan.clientPort, Buffer.concat(frames), 300)));
  });

  it("streams that are reset as soon as they are opened", async () => {
    const resets = Array.from({ length: 20_000 }, (_, index) =>
      Buffer.concat([
        http2Frame(1, 4, 2 * index + 1, block),
        http2Frame(3, 0, 2 * index + 1, Buffer.from([0, 0, 0, 8])),
      ]),
    );
    await Promise.all(
      Array.from({ length: 2 }, () => sendRaw(member.plan.clientPort, Buffer.concat([begin, ...resets]), 1000)),
    );
  });

  it("endless settings and pings whose acknowledgments are never read", async () => {
    const flood = Buffer.concat(
      Array.from({ length: 20_000 }, (_, index) => (index % 2 === 0 ? settings : http2Frame(6, 0, 0, Buffer.alloc(8)))),
    );
    const socket = await dial(member.plan.clientPort, { pauses: true });
    open.push(socket);
    socket.write(Buffer.concat([begin, flood]));
    await new Promise((resolve) => setTimeout(resolve, 500));
  });
});

describe("slow clients", () => {
  it("clients that never read their responses", async () => {
    const connection = new Connection(member.clientUrl);
    const value = Buffer.alloc(1_000_000, 1);
    const put = Buffer.concat([Buffer.from([0x0a, 3, 98, 105, 103, 0x12, 0xc0, 0x84, 0x3d]), value]);
    expect((await connection.call("/etcdserverpb.KV/Put", framed(put))).status).toBe("0");
    connection.close();
    // the maximum flow-control window, and a client that never reads
    const wide = http2Frame(4, 0, 0, Buffer.from([0, 4, 0x7f, 0xff, 0xff, 0xff]));
    const window = http2Frame(8, 0, 0, Buffer.from([0x7f, 0, 0, 0]));
    const asks = Array.from({ length: 100 }, (_, index) =>
      Buffer.concat([
        http2Frame(1, 4, 2 * index + 1, block),
        http2Frame(0, 1, 2 * index + 1, framed(Buffer.from("0a03626967", "hex"))),
      ]),
    );
    for (let count = 0; count < 3; count++) {
      const socket = await dial(member.plan.clientPort, { pauses: true });
      open.push(socket);
      socket.write(Buffer.concat([PREFACE, wide, window, ...asks]));
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  });

  it("clients that send one byte and wait, and idle connections", { timeout: 180_000 }, async () => {
    for (let count = 0; count < 1000 * SCALE; count += 100) {
      const sockets = await Promise.all(Array.from({ length: 100 }, () => dial(member.plan.clientPort)));
      sockets.forEach((socket, index) => index % 2 === 0 && socket.write("P"));
      open.push(...sockets);
    }
    const answer = await stillServes(member.clientUrl);
    expect(answer.status).toBe("0");
  });
});

describe("valid requests in excess", () => {
  it("many watchers on one key all receive the event", { timeout: 120_000 }, async () => {
    const count = 10_000;
    const connection = new Connection(member.clientUrl);
    const stream = connection.open("/etcdserverpb.Watch/Watch");
    const unframer = new Unframer();
    let responses = 0;
    stream.on("data", (chunk: Buffer) => (responses += unframer.push(chunk).length));
    stream.on("error", () => undefined);
    const create = framed(Buffer.from("0a030a0177", "hex"));
    stream.write(Buffer.concat(Array.from({ length: count }, () => create)));
    const heard = (wanted: number) =>
      waitUntil(
        () => responses >= wanted,
        () => `only ${responses} of ${wanted} responses came`,
        { timeoutMs: 45_000 },
      );
    await heard(count);
    expect((await connection.call("/etcdserverpb.KV/Put", framed(Buffer.from("0a0177120178", "hex")))).status).toBe(
      "0",
    );
    await heard(2 * count);
    stream.close();
    connection.close();
  });

  it("a request of 1.5 MiB and one byte, and a transaction of 129 operations", async () => {
    const connection = new Connection(member.clientUrl);
    const size = 1_572_864 + 1;
    const value = Buffer.alloc(size - 7, 1);
    const put = Buffer.concat([
      Buffer.from([
        0x0a,
        1,
        97,
        0x12,
        (value.length & 127) | 128,
        ((value.length >> 7) & 127) | 128,
        value.length >> 14,
      ]),
      value,
    ]);
    const large = await connection.call("/etcdserverpb.KV/Put", framed(put));
    expect(`${large.status} ${large.message}`).toBe("3 etcdserver: request is too large");
    const operation = Buffer.from("12050a030a0161", "hex");
    const many = await connection.call(
      "/etcdserverpb.KV/Txn",
      framed(Buffer.concat(Array.from({ length: 129 }, () => operation))),
    );
    expect(`${many.status} ${many.message}`).toBe("3 etcdserver: too many operations in txn request");
    connection.close();
  });

  it("a transaction nested deeply enough to overflow the stack", async () => {
    let bytes: Buffer = Buffer.alloc(0);
    for (let depth = 0; depth < 3000; depth++) {
      const size = bytes.length;
      const length =
        size < 128
          ? Buffer.from([size])
          : size < 16_384
            ? Buffer.from([(size & 127) | 128, size >> 7])
            : Buffer.from([(size & 127) | 128, ((size >> 7) & 127) | 128, size >> 14]);
      bytes = Buffer.concat([Buffer.from([depth % 2 === 0 ? 0x22 : 0x12]), length, bytes]);
    }
    const connection = new Connection(member.clientUrl);
    expect(["3", "13"]).toContain((await connection.call("/etcdserverpb.KV/Txn", framed(bytes))).status);
    connection.close();
  });
});

describe("non-members on the peer port", () => {
  const headers = {
    "X-Etcd-Cluster-ID": "1234",
    "X-Server-From": "8e9e05c52164694d",
    "X-Server-Version": "3.6.0",
    "X-Min-Cluster-Version": "3.0.0",
    "X-Raft-To": "1",
  };

  it("a wrong cluster ID and an old version are rejected with the reason", async () => {
    const post = (more: Record<string, string>): Promise<Response> =>
      fetch(`${member.peerUrl}/raft`, { method: "POST", headers: { ...headers, ...more }, body: "x" });
    expect((await post({})).status).toBe(412);
    expect((await post({ "X-Server-Version": "2.0.0" })).status).toBe(412);
    expect((await fetch(`${member.peerUrl}/raft/stream/msgapp/8e9e05c52164694d`, { headers })).status).toBe(412);
    expect((await fetch(`${member.peerUrl}/raft/snapshot`, { method: "POST", headers, body: "x" })).status).toBe(412);
  });

  it("forged and malformed messages with the correct cluster ID have no effect", async () => {
    const id = (await fetch(`${member.peerUrl}/members`)).headers.get("x-etcd-cluster-id")!;
    const own = (
      JSON.parse(
        await (
          await fetch(`${member.peerUrl}/members`)
        )
          .text()
          .then((text) => text.replace(/"id":(\d+)/g, '"id":"$1"')),
      ) as [{ id: string }]
    )[0].id;
    const right = { ...headers, "X-Etcd-Cluster-ID": id };
    const post = async (path: string, body: Buffer): Promise<number> =>
      (await fetch(`${member.peerUrl}${path}`, { method: "POST", headers: right, body: new Uint8Array(body) })).status;
    for (const type of [
      MessageType.MsgApp,
      MessageType.MsgVote,
      MessageType.MsgHeartbeat,
      MessageType.MsgSnap,
      MessageType.MsgTimeoutNow,
    ]) {
      const forged = Message.create({ type, to: BigInt(own), from: 77n, term: 1, logTerm: 1, index: 1, commit: 1 });
      await post("/raft", Message.encode(forged));
    }
    expect(await post("/raft", randomBytes(random, 200))).toBe(400);
    // a snapshot message without its database, and a length prefix without a payload
    await post(
      "/raft/snapshot",
      encodeMessageFrame(Message.create({ type: MessageType.MsgSnap, to: BigInt(own), from: 77n, term: 1 })),
    );
    await post("/raft/snapshot", Buffer.from("7fffffffffffffff", "hex"));
    await post("/raft/snapshot", Buffer.from("0000000000000010", "hex"));
    const status = (await (
      await fetch(`${member.clientUrl}/v3/maintenance/status`, { method: "POST", body: "{}" })
    ).json()) as { raftTerm: string };
    expect(status.raftTerm).toBe("2");
  });

  it("a truncated upload", async () => {
    const socket = await dial(member.plan.peerPort);
    socket.write(
      "POST /raft/snapshot HTTP/1.1\r\nHost: x\r\nContent-Length: 1000000\r\nX-Etcd-Cluster-ID: 1\r\n\r\n0123",
    );
    await new Promise((resolve) => setTimeout(resolve, 100));
    socket.destroy();
    if (!socket.closed) await once(socket, "close");
  });
});
