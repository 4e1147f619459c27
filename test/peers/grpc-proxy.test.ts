/**
 * Compares our `etcd grpc-proxy` in front of real etcd with the real proxy in front of our member. The real etcdctl
 * must print the same output through both.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, describe, expect, it } from "vitest";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { PutRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import { waitUntil } from "../deadline.ts";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { freePorts } from "./harness/ports.ts";
import { etcdctl, etcdctlWith, havePeers, needsPeers, ourEtcd, realEtcd, realEtcdctl } from "./harness/programs.ts";

const running: ChildProcess[] = [];
const clusters: ClusterProcesses[] = [];
const directories: string[] = [];

async function ended(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null) return;
  const exit = once(child, "exit");
  child.kill("SIGKILL");
  await exit;
}

afterEach(async () => {
  await Promise.all(running.splice(0).map(ended));
  await Promise.all(clusters.splice(0).map((cluster) => cluster.end()));
  await Promise.all(directories.splice(0).map((directory) => rm(directory, { recursive: true, force: true })));
});

/** @returns the proxy's address, once it serves requests for the cluster */
async function proxyOf(real: boolean, endpoints: readonly string[], ...flags: readonly string[]): Promise<string> {
  const [port] = await freePorts(1);
  const directory = await mkdtemp(join(tmpdir(), "quorum-lab-proxy-"));
  directories.push(directory);
  const args = [
    "grpc-proxy",
    "start",
    `--listen-addr=127.0.0.1:${port!}`,
    `--advertise-client-url=127.0.0.1:${port!}`,
    `--endpoints=${endpoints.join(",")}`,
    ...flags,
  ];
  const child = real
    ? spawn(realEtcd!, args, { cwd: directory })
    : spawn(process.execPath, [await ourEtcd(), ...args], { cwd: directory });
  running.push(child);
  let output = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk: Buffer) => (output += chunk.toString()));
  const failure = (): string => `the proxy does not serve:\n${output}`;
  const serves = async (): Promise<boolean> => {
    const health = await fetch(`http://127.0.0.1:${port!}/health`).then(
      (response) => response.text(),
      () => "",
    );
    if (health.includes('"true"')) return true;
    if (child.exitCode !== null) throw new Error(failure());
    return false;
  };
  await waitUntil(serves, failure, { timeoutMs: 30_000 });
  return `127.0.0.1:${port!}`;
}

async function clusterOf(real: boolean): Promise<ClusterProcesses> {
  const cluster = await ClusterProcesses.create();
  clusters.push(cluster);
  await cluster.startNew([real]);
  return cluster;
}

/** Command lines and their standard input, which is empty by default. */
const LINES: readonly (readonly [line: string, input?: string])[] = [
  ["put foo bar"],
  ["get foo"],
  ["get foo --consistency=s"],
  ["put foo baz --prev-kv"],
  ["get foo --consistency=s -w json"],
  ["put a/1 x"],
  ["put a/2 y"],
  ["get a/ --prefix --keys-only"],
  ["get a/ --prefix --sort-by=KEY --order=DESCEND"],
  ["get --prefix --from-key x"],
  ["txn", 'version("foo") = "2"\n\nput foo new\nget foo\n\nget a/1\n\n'],
  ["get foo --consistency=s"],
  ["del a/ --prefix --prev-kv"],
  ["get a/1 --consistency=s"],
  ["get foo --rev=100"],
  ["compact 4"],
  ["get foo --rev=2"],
  ["get foo --rev=2 --consistency=s"],
  ["lease timetolive 1234"],
  ["lease revoke 1234"],
  ["lease keep-alive --once 1234"],
  ["member promote 1234"],
  ["alarm list"],
  ["user add root:pw"],
  ["role add root"],
  ["user grant-role root root"],
  ["user add u:pw"],
  ["role add r"],
  ["role grant-permission r readwrite k --prefix"],
  ["user grant-role u r"],
  ["auth enable"],
  ["--user u:pw put k1 v"],
  ["--user u:pw get k1 --consistency=s"],
  ["--user u:pw get foo"],
  ["--user u:pw watch foo"],
  ["--user u:no get k1"],
  ["get k1"],
  ["--user root:pw role get r"],
  ["--user root:pw auth disable"],
];

/** Masks IDs, times and addresses, which differ between runs. */
function settled(text: string): string {
  return text
    .split("\n")
    .filter((line) => !line.startsWith("{") || line.includes('"header"'))
    .join("\n")
    .replace(/"(cluster_id|member_id|raft_term)":\d+/g, '"$1":0')
    .replace(/127\.0\.0\.1:\d+/g, "ADDRESS");
}

async function outputs(endpoint: string): Promise<string[]> {
  const reported: string[] = [];
  for (const [line, input = ""] of LINES) {
    const { code, stdout, stderr } = await etcdctlWith(input, [endpoint], ...line.split(" "));
    reported.push(`$ ${line}\n${settled(stdout)}${settled(stderr)}= ${code}`);
  }
  return reported;
}

describe.skipIf(!havePeers)(`grpc-proxy (${needsPeers})`, () => {
  it("ours in front of real etcd responds as the real proxy does", { timeout: 180_000 }, async () => {
    const [mine, theirs] = [await clusterOf(true), await clusterOf(true)];
    const ours = await outputs(await proxyOf(false, mine.endpoints));
    const real = await outputs(await proxyOf(true, theirs.endpoints));
    expect(ours).toEqual(real);
  });

  it("the real proxy in front of our member responds as ours does", { timeout: 180_000 }, async () => {
    const [mine, theirs] = [await clusterOf(false), await clusterOf(false)];
    const real = await outputs(await proxyOf(true, theirs.endpoints));
    const ours = await outputs(await proxyOf(false, mine.endpoints));
    expect(ours).toEqual(real);
  });

  it(
    "coalesces watches of the real etcdctl under a namespace, and resumes them after the member restarts",
    { timeout: 120_000 },
    async () => {
      const cluster = await clusterOf(true);
      const member = cluster.members[0]!;
      const endpoint = await proxyOf(false, cluster.endpoints, "--namespace=/ns/");
      const watches = Array.from({ length: 4 }, () => {
        const child = spawn(realEtcdctl!, ["--endpoints", endpoint, "watch", "--prefix", "k"], {
          env: { ...process.env, ETCDCTL_API: "3" },
        });
        running.push(child);
        const watch = { text: "" };
        child.stdout.on("data", (chunk: Buffer) => (watch.text += chunk.toString()));
        return watch;
      });
      const seen = (text: string) =>
        waitUntil(
          () => watches.every((watch) => watch.text.includes(text)),
          () => `not all saw ${text}: ${JSON.stringify(watches)}`,
          { timeoutMs: 30_000 },
        );
      // a watch may start after any of these puts: once all have seen the same one, all are established
      for (let round = 0; !watches.every(({ text }) => text !== ""); round++) {
        await member.ctl("put", "/ns/k/begin", String(round));
        await new Promise((resolve) => setTimeout(resolve, 100));
        if (round > 300) throw new Error("the watches do not begin");
      }
      await etcdctl([endpoint], "put", "k/1", "one");
      await seen("k/1\none\n");
      await member.stop();
      await member.start(cluster.initialCluster, "existing");
      await member.healthy();
      for (;;) {
        const { code } = await etcdctl([endpoint], "put", "k/2", "two");
        if (code === 0) break;
      }
      await seen("k/2\ntwo\n");
      for (const { text } of watches) expect(text.match(/k\/1\none\n/g)).toHaveLength(1);
    },
  );

  it.each([
    ["our members", false],
    ["a real member", true],
  ])(
    "two leasing proxies, ours and a real one, in front of %s: no read is stale",
    { timeout: 180_000 },
    async (_whose, real) => {
      const cluster = await clusterOf(real);
      const flags = ["--experimental-leasing-prefix=own/"];
      const endpoints = [
        await proxyOf(false, cluster.endpoints, ...flags),
        await proxyOf(true, cluster.endpoints, ...flags),
      ];
      const clients = endpoints.map((endpoint) => new Client(connect(endpoint)));
      const [key, other] = [Buffer.from("a"), Buffer.from("b")];
      try {
        for (let round = 0; round < 24; round++) {
          const [writer, reader] = [clients[round % 2]!, clients[(round >> 1) % 2]!];
          const value = Buffer.from(String(round));
          if (round % 6 === 5) await writer.deleteRange({ key, rangeEnd: Buffer.from("c") });
          else if (round % 3 === 2)
            await writer.txn({
              success: [key, other].map((one) =>
                RequestOp.create({ requestPut: PutRequest.create({ key: one, value }) }),
              ),
            });
          else await writer.put({ key, value });
          const expected = round % 6 === 5 ? undefined : String(round);
          for (const client of [reader, ...clients, reader])
            expect((await client.range({ key })).kvs[0]?.value.toString(), `round ${round}`).toBe(expected);
        }
        // a proxy that released the key does not reacquire it for two seconds; after that, one owns it and records that
        // in a key that both read
        let records: string[] = [];
        const isOwned = async (): Promise<boolean> => {
          for (const client of clients) await client.range({ key });
          records = (await cluster.members[0]!.ctl("get", "own/", "--prefix", "--keys-only"))
            .split("\n")
            .filter((line) => line !== "");
          return records.join() === "own/a";
        };
        await waitUntil(isOwned, () => `nobody owns the key: ${records.join()}`, {
          timeoutMs: 30_000,
          intervalMs: 200,
        });
      } finally {
        for (const client of clients) client.close();
      }
    },
  );
});
