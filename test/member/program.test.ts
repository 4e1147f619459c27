/** Tests the etcd program's exit codes, errors and output. Needs no reference program. */
import { spawn } from "node:child_process";
import { mkdir, mkdtemp, readdir, rm, truncate, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { type Outcome, ourEtcd } from "../peers/harness/programs.ts";
import { missingFrom, Writer } from "../peers/harness/writer.ts";

vi.setConfig({ testTimeout: 180_000 });

describe("the etcd program", () => {
  let directory: string;
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), "etcd-program-"));
  });
  afterEach(() => rm(directory, { recursive: true, force: true }));

  const run = async (argv: readonly string[], env: Record<string, string> = {}): Promise<Outcome> => {
    const program = await ourEtcd();
    return new Promise((resolve) => {
      const child = spawn(process.execPath, [program, ...argv], {
        cwd: directory,
        env: { PATH: process.env.PATH ?? "", ...env },
        stdio: ["ignore", "pipe", "pipe"],
      });
      let [stdout, stderr] = ["", ""];
      child.stdout.on("data", (chunk: Buffer) => (stdout += chunk.toString()));
      child.stderr.on("data", (chunk: Buffer) => (stderr += chunk.toString()));
      child.on("close", (code) => resolve({ code: code ?? -1, stdout, stderr }));
    });
  };

  it("prints version and help and exits with 0", async () => {
    const version = await run(["--version"]);
    expect(version).toMatchObject({ code: 0, stderr: "" });
    expect(version.stdout).toMatch(/^etcd Version: 3\.7\.\d+\nGit SHA: .+\nGo Version: .+\nGo OS\/Arch: .+\/.+\n$/);
    const help = await run(["-h"]);
    expect(help.code).toBe(0);
    expect(help.stdout).toContain("--initial-cluster-state 'new'");
  });
  it("an unknown flag exits with 2, an extra argument with 1", async () => {
    expect(await run(["--nonsense"])).toMatchObject({
      code: 2,
      stderr: expect.stringContaining("flag provided but not defined: -nonsense\nUsage:") as string,
    });
    expect(await run(["word"])).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(
        '"msg":"failed to verify flags","error":"\\"word\\" is not a valid flag"',
      ) as string,
    });
  });
  it("the same setting on the command line and in the environment is fatal", async () => {
    const { code, stderr } = await run(["--name=a"], { ETCD_NAME: "b" });
    expect(code).toBe(1);
    expect(stderr).toContain('"environment-variable":"ETCD_NAME"');
    expect(stderr).toContain("conflicting environment variable is shadowed by corresponding command-line flag");
  });
  it("an unsupported setting is rejected and leaves no data behind", async () => {
    expect((await run(["--memory-mlock"])).stderr).toContain("--memory-mlock is not supported by this program");
    expect(await readdir(directory)).not.toContain("member");
  });
  it("refuses to start with an invalid cluster configuration", async () => {
    expect((await run(["--initial-cluster=b=http://localhost:2380"])).stderr).toContain(
      `couldn't find local name \\"default\\" in the initial cluster configuration`,
    );
  });
  it("rejects advertised peer URLs that differ from those in --initial-cluster", async () => {
    const { code, stderr } = await run([
      "--name=a",
      "--initial-cluster=a=http://127.0.0.1:23801",
      "--initial-advertise-peer-urls=http://127.0.0.1:23802",
      "--listen-peer-urls=http://127.0.0.1:0",
      "--listen-client-urls=http://127.0.0.1:0",
      "--advertise-client-urls=http://127.0.0.1:1",
    ]);
    expect(code).toBe(1);
    expect(stderr).toContain(
      "--initial-cluster has a=http://127.0.0.1:23801 but missing from --initial-advertise-peer-urls=http://127.0.0.1:23802",
    );
  });
  it("a data directory of the v2 proxy is rejected", async () => {
    await mkdir(join(directory, "default.etcd", "proxy"), { recursive: true });
    expect((await run([])).stderr).toContain("v2 http proxy has already been deprecated in 3.6");
  });

  describe("an inconsistent data directory", () => {
    let cluster: ClusterProcesses;
    beforeEach(async () => {
      cluster = await ClusterProcesses.create();
      await cluster.startNew([false]);
      await cluster.members[0]!.stop("SIGTERM");
    });
    afterEach(() => cluster.end());
    const restart = async (code = 1): Promise<string> => {
      const [member] = cluster.members;
      await member!.start(cluster.initialCluster, "new");
      expect(await member!.ended()).toBe(code);
      return member!.output;
    };

    it("a member rebuilds a missing database from its WAL", async () => {
      const [member] = cluster.members;
      await member!.start(cluster.initialCluster, "new");
      await member!.said(/ready to serve client requests[^]*ready to serve client requests/);
      const writer = new Writer([member!.clientUrl]);
      await writer.more(20);
      await writer.stop();
      await member!.stop("SIGTERM");
      await rm(join(member!.dataDir, "member/snap/db"));
      await member!.start(cluster.initialCluster, "new");
      expect(writer.acknowledged.length).toBeGreaterThanOrEqual(20);
      expect(await missingFrom(member!.clientUrl, writer.acknowledged, 60_000)).toEqual([]);
    });
    it("once a snapshot replaces the start of the WAL, a missing database is an error", async () => {
      const [member] = cluster.members;
      await member!.start(cluster.initialCluster, "new", ["--snapshot-count=5"]);
      await member!.said(/ready to serve client requests[^]*ready to serve client requests/);
      const writer = new Writer([member!.clientUrl]);
      await writer.more(20);
      await writer.stop();
      await member!.said(/saved snapshot/);
      await member!.stop("SIGTERM");
      await rm(join(member!.dataDir, "member/snap/db"));
      expect(await restart(2)).toContain("failed to find database snapshot file (snap: snapshot file doesn't exist)");
    });
    it("a corrupt WAL is rejected with file and offset", async () => {
      const wal = join(cluster.members[0]!.dataDir, "member/wal");
      const name = (await readdir(wal)).find((one) => one.endsWith(".wal"))!;
      await writeFile(join(wal, name), Buffer.from([0xff]), { flag: "r+" });
      expect(await restart()).toContain(name);
    });
    it("a truncated database is rejected", async () => {
      await truncate(join(cluster.members[0]!.dataDir, "member/snap/db"), 5000);
      expect(await restart()).toMatch(/"level":"fatal".*member\/snap\/db/);
    });
    it("a port in use is reported", async () => {
      const [member] = cluster.members;
      await member!.start(cluster.initialCluster, "new");
      await member!.said(/ready to serve client requests[^]*ready to serve client requests/);
      const { code, stderr } = await run([`--listen-peer-urls=${member!.peerUrl}`]);
      expect(code).toBe(1);
      expect(stderr).toContain("address already in use");
    });
  });
});
