/**
 * Checks the fixes in the changelogs of etcd 3.7 and 3.8, and the security advisories of 2026, against our member and
 * the newest real 3.7. New features are tested with their modules. Two fixes are tested elsewhere: the duplicate
 * `RaftTerm` in `tools.e2e.test.ts`, and the five-minute header timeout with the HTTP server in `core/base`.
 */
import { once } from "node:events";
import { connect as dial } from "node:net";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { WebSocket } from "ws";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import { hasOpenssl, needsOpenssl, TestCa } from "../../../core/base/tls/testing/test-ca.ts";
import { etcdctl } from "../../../core/programs/etcdctl/index.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import type { MemberProcess } from "../harness/member-process.ts";
import { freePort } from "../harness/ports.ts";
import { runProgram } from "../program-run.ts";
import { isBuilt, needsRelease, newestOf } from "./releases.ts";

const QUICK = ["--heartbeat-interval=20", "--election-timeout=100", "--bcrypt-cost=4"];
const b = (text: string): Buffer => Buffer.from(text);
const put = (key: string): pb.RequestOp =>
  pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: b(key), value: b("1") }) });
const nested = (operation: pb.RequestOp): pb.TxnRequest =>
  pb.TxnRequest.create({
    success: [pb.RequestOp.create({ requestTxn: pb.TxnRequest.create({ success: [operation] }) })],
  });

function fixes(real: string | false): void {
  let cluster: ClusterProcesses;
  let member: MemberProcess;
  let client: Client;
  beforeEach(async () => {
    cluster = await ClusterProcesses.create();
    member = await cluster.add("m1", { real });
    client = new Client(connect(member.clientUrl));
  });
  afterEach(() => {
    client.close();
    return cluster.end();
  });

  const start = async (...flags: readonly string[]): Promise<void> => {
    await member.start(cluster.initialCluster, "new", [...QUICK, ...flags]);
    await member.ready();
  };
  const ctl = async (line: string, endpoint = member.clientUrl): Promise<string> => {
    const { stdout, stderr } = await runProgram(etcdctl, [`--endpoints=${endpoint}`, ...line.split(" ")]);
    return stdout + stderr;
  };
  /** @returns a token of a user who may read the key `a`, and nothing else */
  const startWithReader = async (): Promise<string> => {
    await start();
    const lines = [
      "put a 1",
      "put b 2",
      "user add root:r",
      "user grant-role root root",
      "user add u:u",
      "role add r",
      "role grant-permission r read a",
    ];
    for (const line of [...lines, "user grant-role u r", "auth enable"]) expect(await ctl(line)).not.toContain("Error");
    return (await client.call(pb.AuthService.Authenticate, { name: "u", password: "u" })).token;
  };

  it("a user who may read one key cannot watch an open range from it (GHSA-xg4h-6gfc-h4m8), nor reach other keys in a nested transaction (CVE-2026-33343)", async () => {
    const metadata = { token: await startWithReader() };
    const stream = client.channel.stream(pb.WatchService.Watch, { metadata });
    await stream.write(
      pb.WatchRequest.create({
        createRequest: pb.WatchCreateRequest.create({ key: b("a"), rangeEnd: b("\0"), startRevision: 1 }),
      }),
    );
    expect((await stream.responses[Symbol.asyncIterator]().next()).value).toMatchObject({
      canceled: true,
      cancelReason: expect.stringContaining("permission denied"),
    });
    stream.cancel();
    const read = (key: string): pb.RequestOp =>
      pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: b(key) }) });
    expect((await client.call(pb.KVService.Txn, nested(read("a")), { metadata })).succeeded).toBe(true);
    for (const operation of [read("b"), put("a")])
      await expect(client.call(pb.KVService.Txn, nested(operation), { metadata })).rejects.toThrow("permission denied");
  });

  it("unauthenticated clients cannot list members, alarms or leases, or compact (CVE-2026-33413); a WebSocket accepts a bearer token", async () => {
    const token = await startWithReader();
    for (const line of ["member list", "alarm list", "lease list", "compaction 2"])
      expect(await ctl(line), line).toContain("user name is empty");
    const socket = new WebSocket(`${member.clientUrl.replace("http", "ws")}/v3/watch`, ["Bearer", token]);
    await once(socket, "open");
    socket.send(JSON.stringify({ create_request: { key: b("a").toString("base64") } }));
    const { result } = JSON.parse(String((await once(socket, "message"))[0])) as {
      result: { created?: boolean; canceled?: boolean };
    };
    socket.terminate();
    expect([result.created, result.canceled]).toEqual([true, undefined]);
  });

  it("a put in a nested transaction is subject to the NOSPACE alarm", async () => {
    await start();
    await client.call(pb.MaintenanceService.Alarm, {
      action: pb.AlarmRequest_AlarmAction.ACTIVATE,
      memberID: 1n,
      alarm: pb.AlarmType.NOSPACE,
    });
    await expect(client.txn(nested(put("a")))).rejects.toThrow("database space exceeded");
  });

  it("a transaction that failed on a range's revision also fails on a member where no client waits for it", async () => {
    // no backend commit happens in between, so the restarted member replays everything from the WAL
    await start("--backend-batch-interval=1h");
    const future = pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: b("a"), revision: 1000 }) });
    await expect(client.txn({ success: [put("a"), future] })).rejects.toThrow("future revision");
    await client.put({ key: b("b") });
    await member.stop("SIGKILL");
    await start();
    expect(await ctl("get a c --keys-only")).toBe("b\n\n");
  });

  it("peer requests have a size limit: lease requests, and the message before a snapshot", async () => {
    await start();
    const clusterId = (await client.status()).header!.clusterId.toString(16);
    const headers = {
      "X-Etcd-Cluster-ID": clusterId,
      "X-Server-From": "1",
      "X-Server-Version": "3.7.0",
      "X-Min-Cluster-Version": "3.0.0",
    };
    /** Sends the start of a request that declares a length of one gigabyte. @returns the status line */
    const claim = async (path: string, start: Buffer): Promise<string> => {
      const socket = dial(member.plan.peerPort, "127.0.0.1").on("error", () => undefined);
      const lines = Object.entries({ ...headers, Host: "127.0.0.1", "Content-Length": 2 ** 30 }).map(
        ([name, value]) => `${name}: ${value}\r\n`,
      );
      socket.write(Buffer.concat([b(`POST ${path} HTTP/1.1\r\n${lines.join("")}\r\n`), start]));
      const [answer] = (await once(socket, "data")) as [Buffer];
      socket.destroy();
      return answer.toString().split("\r\n")[0]!;
    };
    expect(await claim("/leases", Buffer.alloc(70_000))).toMatch(/ 4\d\d /);
    expect(await claim("/raft/snapshot", Buffer.from("0000000010000000", "hex"))).toMatch(/ 400 /);
  });

  it("a downgrade checks only the WAL after the last snapshot", async () => {
    await start();
    await member.said(/"new-storage-version":"3\.7\.0"/);
    expect(await ctl("downgrade enable 3.6")).toContain("success");
    await member.said(/"new-storage-version":"3\.6\.0"/);
  });

  it("IPv6 addresses are compared in canonical form, and clients are served on a Unix socket", async () => {
    const socket = `unix://${join(cluster.directory, "clients.sock")}`;
    await start(
      "--initial-advertise-peer-urls=http://[::1]:2380",
      "--initial-cluster=m1=http://[0:0:0:0:0:0:0:1]:2380",
      `--listen-client-urls=${socket}`,
    );
    expect(await ctl("put a 1", socket)).toBe("OK\n");
  });

  it.skipIf(!hasOpenssl)(
    `a revoked client is rejected with a separate HTTP port (GHSA-3wh4-j44w-pg92), and TLS handshakes time out (GHSA-6vch-q96h-7gc3) (${needsOpenssl})`,
    async () => {
      const authority = new TestCa(cluster.directory);
      const [server, revoked] = [authority.issue("server"), authority.issue("revoked")];
      const url = member.clientUrl.replace("http", "https");
      await start(
        `--listen-client-urls=${url}`,
        `--advertise-client-urls=${url}`,
        `--listen-client-http-urls=https://127.0.0.1:${await freePort()}`,
        `--cert-file=${server.certFile}`,
        `--key-file=${server.keyFile}`,
        `--trusted-ca-file=${authority.caFile}`,
        `--client-crl-file=${authority.revoke(revoked)}`,
        "--client-cert-auth",
      );
      const silent = dial(member.plan.clientPort, "127.0.0.1").on("error", () => undefined);
      const closed = new Promise((resolve) => silent.resume().on("close", resolve));
      const as = ({ certFile, keyFile }: typeof server): string =>
        `put a 1 --cacert=${authority.caFile} --cert=${certFile} --key=${keyFile}`;
      expect(await ctl(as(server), url)).toBe("OK\n");
      expect(await ctl(as(revoked), url)).toContain("Error: context deadline exceeded");
      // on a gRPC-only port, etcd uses the gRPC library's timeout of two minutes
      if (real === false) await closed;
      silent.destroy();
    },
  );
}

const release = newestOf("3.7");
describe("ours", () => fixes(false));
describe.skipIf(!isBuilt(release))(`a real one (${needsRelease(release)})`, () => fixes(release.etcd));

it.skip("not applicable: fixes of Go's client library, compiler and dependencies, of which ours has none", () =>
  undefined);
it.skip("not applicable: 3.8 has no fix yet, and its etcdutl bbolt and metrics of Go's runtime are not released", () =>
  undefined);
