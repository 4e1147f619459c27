/**
 * DNS SRV discovery for members and proxies, with the test's own DNS server. Node.js uses the servers in resolv.conf,
 * which only root can change, so the test preloads a script (NODE_OPTIONS) that selects its server.
 */
import type { Socket } from "node:dgram";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { SrvRecord } from "../../core/programs/etcd/srv-discovery.ts";
import { serveZone } from "../../core/programs/etcd/testing/dns-zone.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { within } from "../deadline.ts";
import { freePort } from "../peers/harness/ports.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { ourEtcd } from "../peers/harness/programs.ts";

vi.setConfig({ testTimeout: 180_000 });

describe("discovery by DNS", () => {
  const zone: Record<string, readonly SrvRecord[]> = {};
  let socket: Socket;
  let cluster: ClusterProcesses;

  beforeEach(async () => {
    for (const name of Object.keys(zone)) delete zone[name];
    const served = await serveZone(zone);
    socket = served.socket;
    cluster = await ClusterProcesses.create();
    const preload = join(cluster.directory, "ask-the-test.cjs");
    await writeFile(
      preload,
      `for (const name of ["node:dns", "node:dns/promises"]) require(name).setServers(["127.0.0.1:${served.port}"]);\n`,
    );
    vi.stubEnv("NODE_OPTIONS", `--require=${preload}`);
  });
  afterEach(async () => {
    vi.unstubAllEnvs();
    await cluster.end();
    socket.close();
  });

  const record = (port: number): SrvRecord => ({ name: "localhost", port, priority: 0, weight: 0 });
  const names = async (url: string): Promise<string[]> => {
    const client = new Client(connect(url));
    const { members } = await client.memberList();
    client.close();
    return members.map(({ name }) => name).sort();
  };

  it("three named members bootstrap a cluster, and a member without a record is rejected", async () => {
    for (const name of ["a", "b", "c"]) await cluster.add(name);
    zone["_etcd-server-lab._tcp.lab.test"] = cluster.members.map(({ plan }) => record(plan.peerPort));
    const flags = ["--discovery-srv=lab.test", "--discovery-srv-name=lab"];
    // etcd does not resolve localhost to an address, so the members advertise the name in the SRV records
    await Promise.all(
      cluster.members.map((member) =>
        member.start("", "new", [...flags, `--initial-advertise-peer-urls=http://localhost:${member.plan.peerPort}`]),
      ),
    );
    await Promise.all(cluster.members.map((member) => member.ready()));
    expect(cluster.members[0]!.output).toContain("got bootstrap from DNS for etcd-server");
    // a name appears once the member has published its attributes
    await within(async () => (await names(cluster.members[0]!.clientUrl)).join() === "a,b,c", { timeoutMs: 60_000 });
    expect(await names(cluster.members[0]!.clientUrl)).toEqual(["a", "b", "c"]);

    const stranger = await cluster.add("d");
    await stranger.start("", "new", flags);
    expect(await stranger.ended()).toBe(1);
    expect(stranger.output).toContain('cannot find local etcd member \\"d\\" in SRV records');
  });

  it("a member fails to start without SRV records", async () => {
    const member = await cluster.add("a");
    await member.start("", "new", ["--discovery-srv=lab.test"]);
    expect(await member.ended()).toBe(1);
    expect(member.output).toContain(
      "error querying DNS SRV records for _etcd-server lookup _etcd-server._tcp.lab.test: no such host",
    );
  });

  it("a gateway finds the members' client ports", async () => {
    await cluster.startNew([false]);
    const [member] = cluster.members;
    zone["_etcd-client._tcp.lab.test"] = [record(member!.plan.clientPort)];
    const address = `127.0.0.1:${await freePort()}`;
    const gateway = spawn(
      process.execPath,
      [
        await ourEtcd(),
        "gateway",
        "start",
        "--discovery-srv=lab.test",
        "--insecure-discovery",
        `--listen-addr=${address}`,
      ],
      { stdio: ["ignore", "ignore", "pipe"] },
    );
    try {
      let output = "";
      gateway.stderr.on("data", (chunk: Buffer) => (output += chunk.toString()));
      while (!output.includes("ready to proxy client requests")) {
        if (gateway.exitCode !== null) throw new Error(output);
        await new Promise((resolve) => setTimeout(resolve, 20));
      }
      expect(output).toContain(`http://localhost:${member!.plan.clientPort}`);
      expect(await names(`http://${address}`)).toEqual(["m1"]);
    } finally {
      const ended = once(gateway, "exit");
      gateway.kill("SIGKILL");
      await ended;
    }
  });
});
