/** `quorum-lab salvage` after a power loss, with real etcd before and after it. */
import { copyFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { salvage } from "../../core/recovery/salvage/index.ts";
import type { SalvageReport } from "../../core/contract/diagnosis/report.ts";
import { BUMP_FLAGS } from "../../core/recovery/findings/restore.ts";
import { hasRealCluster, needsRealCluster, RealCluster } from "../backup/real-cluster.ts";
import { ownProgram } from "../kube/servers.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { run } from "../peers/harness/run.ts";
import { quorumLab, quorumLabOrThrow } from "../shell/quorum-lab.ts";
import {
  copyDirectory,
  databasePath,
  FLAGS,
  REAL_VERSIONS,
  startCluster,
  tryStart,
} from "../diagnosis/real-members.ts";
import { restore, withRestored } from "./restored.ts";

const newest = REAL_VERSIONS.at(-1)!;
const [ROOT, APP] = ["--user=root:root-password", "--user=app:second-password"];
const QUICK = [...FLAGS, "--bcrypt-cost=4"];

/** @returns the ID of a lease that has a key */
async function addLeasesAndUsers(member: MemberProcess): Promise<string> {
  const grant = async (): Promise<string> => (await member.ctl("lease", "grant", "7777")).split(" ")[1]!;
  const [kept, revoked] = [await grant(), await grant()];
  const commands = [
    `put leased x --lease=${kept}`,
    `put revoked x --lease=${revoked}`,
    `lease revoke ${revoked}`,
    "user add root:root-password",
    "user add app:first-password",
    "role add writer",
    "role grant-permission writer readwrite /app/ --prefix",
    "user grant-role app writer",
    "auth enable",
  ];
  for (const command of commands) await member.ctl(...command.split(" "));
  await member.ctlWith("second-password\n", ROOT, "user", "passwd", "app", "--interactive=false");
  await member.ctl(APP, "put", "/app/allowed", "x");
  await expect(member.ctl(APP, "put", "denied", "x")).rejects.toThrow("permission denied");
  return kept;
}

async function stateOf(member: MemberProcess, lease: string): Promise<unknown[]> {
  const { kvs } = JSON.parse(await member.ctl(ROOT, "get", "", "--prefix", "-w", "json")) as { kvs: unknown };
  await expect(member.ctl(APP, "get", "leased")).rejects.toThrow("permission denied");
  return [
    kvs,
    await member.ctl(ROOT, "lease", "list"),
    (await member.ctl(ROOT, "lease", "timetolive", lease, "--keys")).replace(/remaining\S+/, ""),
    await member.ctl(APP, "role", "get", "writer"),
  ];
}

for (const version of REAL_VERSIONS)
  test.skipIf(!version.installed)(`keeps keys, leases, users and roles (needs etcd ${version.minor})`, async () => {
    const cluster = await startCluster(version, 1, QUICK);
    onTestFinished(() => cluster.end());
    const member = cluster.members[0]!;
    await member.puts(Array.from({ length: 30 }, (_, at) => [`k${at}`, "x"]));
    const lease = await addLeasesAndUsers(member);
    const before = await stateOf(member, lease);
    await member.stop();
    for (const source of ["database", "wal"]) {
      if (source === "wal") rmSync(databasePath(member.dataDir));
      const file = join(cluster.directory, source);
      const { stdout } = await quorumLabOrThrow(["salvage", member.dataDir, "-o", file]);
      expect(stdout).toMatch(/^Exact up to revision 35: 32 keys\. The files show no later write\.\n/);
      expect(stdout).not.toContain("password");
      expect(await withRestored(version, file, (_, restored) => stateOf(restored, lease))).toEqual(before);
    }
  });

test.skipIf(!newest.installed)(
  `prints commands that work, and tells a restored member from the old one (needs etcd ${newest.minor})`,
  async () => {
    const cluster = await startCluster(newest);
    onTestFinished(() => cluster.end());
    const [member, cwd] = [cluster.members[0]!, cluster.directory];
    await member.puts([
      ["a", "1"],
      ["b", "2"],
    ]);
    await member.stop();
    await copyDirectory(member.dataDir, join(cwd, "old"));
    const { stdout } = await quorumLabOrThrow(["salvage", "old", "-o", "it's.db", "--json"], { cwd });
    const [check, rehearse] = (JSON.parse(stdout) as SalvageReport).next.map(({ command }) => command);
    await run(
      "bash",
      ["-c", `export PATH="$0:$PATH" XDG_DATA_HOME=$PWD; ${check} && ${rehearse} --auto`, ownProgram("")],
      { cwd },
    );

    rmSync(member.dataDir, { recursive: true });
    await restore(newest, join(cwd, "it's.db"), member);
    await tryStart(cluster, member);
    await member.stop();
    const both = await quorumLab(["salvage", "old", member.dataDir, "-o", "both.db"], { cwd });
    expect([both.code, both.stderr]).toEqual([1, expect.stringContaining("only one of them was restored")]);
    rmSync(databasePath(member.dataDir));
    await expect(salvage([{ path: member.dataDir }], { path: join(cwd, "no.db") })).rejects.toThrow(
      "after the restore",
    );
    const inputs = [{ path: member.dataDir }, { path: join(cwd, "it's.db") }];
    expect(await salvage(inputs, { path: join(cwd, "assumed.db") })).toMatchObject({ complete: false, missing: [] });
  },
);

test("needs an output file", async () => {
  for (const args of [["d"], ["d", "-o", "-"], ["-o", "x.db"], ["", "-o", "x.db"]])
    expect((await quorumLab(["salvage", ...args])).code).toBe(2);
});

test.skipIf(!hasRealCluster)(
  `a real kube-apiserver serves a salvaged cluster (${needsRealCluster})`,
  { timeout: 400_000 },
  async () => {
    const cluster = new RealCluster();
    onTestFinished(() => cluster.close());
    await cluster.start();
    const kubectl = async (command: string): Promise<string> => (await cluster.kubectl(command.split(" "))).stdout;
    const stale = await cluster.snapshot("stale.db");
    for (const command of [
      "create namespace shop",
      "-n shop create secret generic db --from-literal=password=made-up",
      "-n shop create service clusterip web --tcp=80",
      "-n shop label service web tier=front",
      "-n shop create role gone --verb=get --resource=pods",
      "-n shop delete role gone",
      "-n shop create role kept --verb=get --resource=pods",
    ])
      await kubectl(command);
    await cluster.member.ctl("compact", "--physical", String((await cluster.snapshot("now.db")).revision));
    const list = "get secrets,services,roles,namespaces -A -o yaml";
    const before = await kubectl(list);

    await cluster.restart(async (member) => {
      const backup = async (command: string, ...args: string[]): Promise<string> =>
        (await quorumLabOrThrow(["backup", command, member.dataDir, "-n", "shop", ...args])).stdout;
      expect(await backup("get", "roles", "--deleted")).toContain("gone");
      expect(await backup("extract", "role/gone", "--deleted")).toContain("name: gone");
      copyFileSync(stale.file, databasePath(member.dataDir));
      expect(await backup("extract", "services")).toContain("tier: front");
      const report = await salvage([{ path: member.dataDir }], { path: join(cluster.directory, "salvaged.db") });
      expect(report).toMatchObject({
        complete: true,
        next: [{}, { text: expect.stringContaining(BUMP_FLAGS) as string }, {}],
      });
      rmSync(member.dataDir, { recursive: true });
      await restore(newest, report.file, member, BUMP_FLAGS.split(" "));
    });

    expect(await kubectl(list)).toBe(before);
    await kubectl("-n shop label service web written=again");

    await kubectl("-n shop label service web and=again");
    const after = await kubectl(list);
    await cluster.restart(async (member) => {
      rmSync(databasePath(member.dataDir));
      const inputs = [{ path: member.dataDir }, { path: join(cluster.directory, "salvaged.db") }];
      const { complete, warnings, file } = await salvage(inputs, { path: join(cluster.directory, "assumed.db") });
      expect([complete, warnings[1]]).toEqual([false, expect.stringContaining("used --bump-revision 1000000000,")]);
      rmSync(member.dataDir, { recursive: true });
      await restore(newest, file, member, BUMP_FLAGS.split(" "));
    });
    expect(await kubectl(list)).toBe(after);
  },
);
