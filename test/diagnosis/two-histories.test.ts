/** What operators do to real members that gives their data two histories, and the fixes that leave one. */
import { copyFileSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Cause, FixStep } from "../../core/contract/diagnosis/report.ts";
import { diagnose } from "../../core/recovery/diagnosis/index.ts";
import { leaveToNightly } from "../nightly.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { restore } from "../salvage/restored.ts";
import { pairs } from "./directory-states.ts";
import { ALL_FIXES, followFix } from "./follow-fix.ts";
import { databasePath, REAL_VERSIONS, startCluster, tryStart } from "./real-members.ts";
import { diagnoseMembers, eventually, FLAGS, stop, withCluster } from "./three-members.ts";

/** The steps for all, and the alternative that keeps this member's data. */
const keeping = ({ fix }: Cause, { dataDir }: MemberProcess): FixStep[] =>
  fix.filter(({ when }) => when?.includes(dataDir) ?? true);

/** Starts the members, writes a key that no test counts, and stops them. */
async function runBriefly(members: MemberProcess[], initialCluster: string, ...flags: string[]): Promise<void> {
  await Promise.all(members.map((member) => member.start(initialCluster, "new", [...FLAGS, ...flags])));
  await Promise.all(members.map((member) => member.healthy()));
  await members[0]!.puts(["a", "b", "c", "d"].map((key) => [key, "new"]));
  for (const member of members) await member.stop("SIGTERM");
}

const wipe = (...members: MemberProcess[]): void =>
  members.forEach(({ dataDir }) => rmSync(dataDir, { recursive: true }));
const start = (cluster: ClusterProcesses, ...members: MemberProcess[]): Promise<unknown> =>
  Promise.all(members.map((member) => tryStart(cluster, member, FLAGS)));

if (!ALL_FIXES) leaveToNightly("fixes", "two histories with each real etcd other than 3.6");

for (const version of REAL_VERSIONS.filter(({ minor }) => minor === "3.6" || ALL_FIXES))
  describe.skipIf(!version.installed).concurrent(`two histories with real etcd ${version.minor}`, () => {
    it(
      "a member that began its own cluster is replaced",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        const old = `${m3.dataDir}.old`;
        renameSync(m3.dataDir, old);
        await runBriefly([m3], `m3=${m3.peerUrl}`);
        const { verdict, causes, comparison } = await diagnoseMembers(m1, m2, m3);
        expect(verdict).toMatch(/^etcd restarted without its data on m3/);
        expect(comparison).toMatchObject({ sameCluster: "no", newest: [] });
        expect(causes).toMatchObject([{ id: "cluster-id-mismatch", members: ["m3"], dataAtRisk: "yes" }]);
        expect((await diagnoseMembers(m1, m3)).causes).toMatchObject([{ id: "cluster-id-mismatch", members: ["m3"] }]);
        const copies = await diagnose([{ path: old }, { path: m3.dataDir }]);
        expect(copies.causes).toMatchObject([{ id: "member-data-lost", dataAtRisk: "yes" }]);
        await start(cluster, m1, m2);
        await followFix(cluster, m3, keeping(causes[0]!, m1), FLAGS);
      }),
    );

    it(
      "two members that restarted empty do not outvote the one that has the data",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        wipe(m2, m3);
        await runBriefly([m2, m3], cluster.initialCluster);
        const { causes, comparison } = await diagnoseMembers(m1, m2, m3);
        expect(causes).toMatchObject([{ id: "member-data-lost", members: ["m2", "m3"], dataAtRisk: "yes" }]);
        expect(comparison).toMatchObject({ sameCluster: "yes", agree: "no", newest: [] });
        await followFix(cluster, m1, keeping(causes[0]!, m1), FLAGS);
      }),
    );

    it(
      "a member that restarted empty and found no peer is not part of a quorum",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        wipe(m2);
        await m2.start(cluster.initialCluster, "new", FLAGS);
        await eventually(() => expect(m2.lastOutput).toContain("is starting a new election"));
        await m2.stop();
        rmSync(databasePath(m1.dataDir));
        const { causes } = await diagnoseMembers(m1, m2, m3);
        expect(causes).toMatchObject([
          { id: "member-data-lost", members: ["m2"], dataAtRisk: "yes" },
          { members: ["m1"], dataAtRisk: "yes" },
        ]);
        await followFix(cluster, m1, causes[0]!.fix, FLAGS);
      }),
    );

    it(
      "members that were removed by forcing one that lagged have the only copy of some writes",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        await runBriefly([m3], cluster.initialCluster, "--force-new-cluster");
        const { causes } = await diagnoseMembers(m1, m2, m3);
        expect(causes).toMatchObject([{ id: "cluster-forced", members: ["m3"], dataAtRisk: "yes" }]);
        expect((await diagnoseMembers(m3)).notes.join()).toContain("--force-new-cluster removed");
        await start(cluster, m1, m2);
        await followFix(cluster, m3, keeping(causes[0]!, m1), FLAGS);
      }),
    );

    it(
      "members that were removed by forcing the newest one are added again without a risk",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m2, m1);
        await runBriefly([m1], cluster.initialCluster, "--force-new-cluster");
        const { causes } = await diagnoseMembers(m1, m3);
        expect(causes).toMatchObject([{ id: "member-removed", members: ["m3"], dataAtRisk: "no" }]);
        expect(causes[0]!.summary).toContain("by --force-new-cluster on m1");
        await start(cluster, m1);
        await followFix(cluster, m3, causes[0]!.fix, FLAGS);
        cluster.members.splice(cluster.members.indexOf(m2), 1);
      }),
    );

    it(
      "a restore on two members with the old IDs is another cluster, which the third can join",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        const backup = join(cluster.directory, "backup.db");
        copyFileSync(databasePath(m1.dataDir), backup);
        wipe(m1, m2);
        const flags = ["--skip-hash-check", `--initial-cluster=${cluster.initialCluster}`];
        for (const member of [m1, m2]) await restore(version, backup, member, flags);
        await runBriefly([m1, m2], cluster.initialCluster);
        const { verdict, causes } = await diagnoseMembers(m1, m2, m3);
        expect(verdict).toMatch(/^A snapshot was restored on m1 and m2, but not on m3/);
        expect(causes).toMatchObject([{ dataAtRisk: "yes" }]);
        await start(cluster, m1, m2);
        await followFix(cluster, m3, keeping(causes[0]!, m1), FLAGS);
      }),
    );

    it.each([
      ["other IDs", ["--initial-cluster-token=other"], /3\.[67]/.test(version.minor) ? "no" : "yes"],
      ["the same IDs", [], "yes"],
    ])("a database from before a restore with %s does not belong to the WAL", async (_, flags, starts) => {
      const cluster = await startCluster(version);
      const member = cluster.members[0]!;
      try {
        await member.puts(pairs(0, 30));
        await member.stop("SIGTERM");
        const old = join(dirname(member.dataDir), "old.db");
        copyFileSync(databasePath(member.dataDir), old);
        wipe(member);
        await restore(version, old, member, ["--skip-hash-check", ...flags]);
        expect((await diagnoseMembers(member)).causes).toEqual([]);
        await runBriefly([member], cluster.initialCluster);
        expect((await diagnoseMembers(member)).causes).toEqual([]);
        copyFileSync(old, databasePath(member.dataDir));
        expect(await diagnoseMembers(member)).toMatchObject({
          causes: [{ id: "foreign-database", dataAtRisk: "yes" }],
          directories: [{ starts }],
        });
        if (starts === "no") expect(await tryStart(cluster, member)).toBe(false);
        else {
          await member.start(cluster.initialCluster, "new", FLAGS);
          await eventually(() => expect(member.lastOutput).toContain("became leader"));
        }
      } finally {
        await cluster.end();
      }
    });
  });
