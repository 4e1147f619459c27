/**
 * The v2 `etcdctl backup` procedure, with the real etcdctl 3.4: copy an unused data directory, then start a single-member
 * cluster from the copy with `etcd --force-new-cluster`. It runs for our members and for real 3.4, with and without a
 * .snap file.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, it, vi } from "vitest";
import { ClusterProcesses } from "./harness/cluster-processes.ts";
import { havePeers, needsPeers, realEtcdctl, realMinor } from "./harness/programs.ts";
import { run } from "./harness/run.ts";

vi.setConfig({ testTimeout: 180_000 });

/** Runs the real etcdctl with the v2 API. @returns its output */
async function v2(...args: string[]): Promise<string> {
  return (await run(realEtcdctl!, args, { env: { ...process.env, ETCDCTL_API: "2" } })).stdout;
}

interface Case {
  readonly source: "ours" | "real";
  readonly starter: "ours" | "real";
  readonly snap: boolean;
  /** write v2 keys as well as v3 keys; 3.6 refuses to start if a 3.4 WAL contains any */
  readonly v2Keys: boolean;
}

const cases: Case[] = [];
for (const source of ["ours", "real"] as const)
  for (const starter of ["ours", "real"] as const)
    for (const snap of [false, true])
      cases.push({
        source,
        starter,
        snap,
        v2Keys: source === "ours" ? starter === "ours" : starter === "real",
      });

/** The real 3.4 tool copies the cluster version of a .snap file, 3.6, which 3.4 then refuses to start with. */
const isRefused = ({ source, starter, snap }: Omit<Case, "v2Keys">): boolean =>
  source === "ours" && starter === "real" && snap;

const title = ({ source, starter, snap, v2Keys }: Case): string =>
  `${source === "ours" ? "our data-dir" : "a real one"}${v2Keys ? " with v2 keys" : ""} ${snap ? "with" : "without"} a .snap, ${isRefused({ source, starter, snap }) ? "refused" : "started"} by ${starter === "ours" ? "ours" : "real 3.4"}`;

describe.skipIf(!havePeers || realMinor !== "3.4")(`v2 backups (${needsPeers} 3.4)`, () => {
  const clusters: ClusterProcesses[] = [];
  const make = async (): Promise<ClusterProcesses> => {
    const cluster = await ClusterProcesses.create();
    clusters.push(cluster);
    return cluster;
  };
  afterEach(async () => {
    await Promise.all(clusters.splice(0).map((cluster) => cluster.end()));
  });

  it.each(cases.map((one) => [title(one), one] as const))("%s", async (_title, { source, starter, snap, v2Keys }) => {
    const from = await make();
    const flags = ["--enable-v2=true", ...(snap ? ["--snapshot-count=10"] : [])];
    await from.startNew([source === "real"], flags);
    const [old] = from.members;
    await old!.puts(Array.from({ length: 30 }, (_, at) => [`k/${at % 9}`, `v${at}`]));
    await old!.ctl("del", "k/4");
    if (v2Keys)
      for (const name of ["x", "d/y", "d/z"]) await v2("--endpoints", old!.clientUrl, "set", `/${name}`, `of ${name}`);
    const kept = await old!.ctl("get", "k/", "--prefix");
    await old!.stop("SIGTERM");
    expect(readdirSync(join(old!.dataDir, "member", "snap")).some((name) => name.endsWith(".snap"))).toBe(snap);

    const to = await make();
    const member = await to.add("restored", { real: starter === "real" });
    await v2("backup", "--data-dir", old!.dataDir, "--backup-dir", member.dataDir, "--with-v3");
    await member.start(`restored=${member.peerUrl}`, "new", ["--force-new-cluster", "--enable-v2=true"]);
    if (isRefused({ source, starter, snap })) {
      await member.ended();
      expect(member.output).toContain("invalid downgrade; server version is lower than determined cluster version");
      return;
    }
    await member.ready();
    expect(await member.ctl("get", "k/", "--prefix")).toBe(kept);
    if (v2Keys)
      for (const name of ["x", "d/y", "d/z"])
        expect(await v2("--endpoints", member.clientUrl, "get", `/${name}`)).toBe(`of ${name}\n`);
    await member.ctl("put", "after", "backup");
    // it is a single-member cluster that restarts without further flags
    await member.stop("SIGTERM");
    await member.start(`restored=${member.peerUrl}`, "new", ["--enable-v2=true"]);
    await member.ready();
    expect(await member.ctl("get", "after")).toBe("after\nbackup\n");
    expect((await member.ctl("member", "list")).trim().split("\n")).toHaveLength(1);
  });
});
