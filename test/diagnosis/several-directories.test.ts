/** The data directories of three real members: how they compare, and whether the fix replaces or salvages. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Cause } from "../../core/contract/diagnosis/report.ts";
import { leaveToNightly } from "../nightly.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { badRecord, overwrite, pairs } from "./directory-states.ts";
import { ALL_FIXES, followFix, inBash } from "./follow-fix.ts";
import { copyDirectory, databasePath, REAL_VERSIONS, tryStart } from "./real-members.ts";
import { commandsOf, diagnoseMembers, FLAGS, stop, withCluster } from "./three-members.ts";

async function replaceThird(cluster: ClusterProcesses, { fix }: Cause): Promise<void> {
  await Promise.all(cluster.members.slice(0, 2).map((member) => tryStart(cluster, member, FLAGS)));
  await followFix(cluster, cluster.members[2]!, fix, FLAGS);
}

if (!ALL_FIXES) leaveToNightly("fixes", "three members of each real etcd other than 3.6");

for (const version of REAL_VERSIONS.filter(({ minor }) => minor === "3.6" || ALL_FIXES))
  describe.skipIf(!version.installed).concurrent(`three members of real etcd ${version.minor}`, () => {
    it(
      "one that is damaged is replaced, and two are salvaged",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        const healthy = await diagnoseMembers(m1, m2, m3);
        expect(healthy).toMatchObject({ causes: [], comparison: { sameCluster: "yes", agree: "yes" } });
        expect(healthy.comparison!.details.filter((text) => text.includes("same keys"))).toHaveLength(1);
        expect(healthy.comparison!.newest).toContain(m2.dataDir);
        expect(healthy.comparison!.newest).not.toContain(m3.dataDir);

        await badRecord(m3.dataDir);
        const { causes } = await diagnoseMembers(m1, m2, m3);
        expect(causes).toMatchObject([{ id: "wal-corrupt", members: ["m3"], dataAtRisk: "no" }]);
        expect(commandsOf(causes[0]!)).not.toContain("salvage");
        expect((await diagnoseMembers(m1, m1, m3)).causes).toMatchObject([{ dataAtRisk: "unknown" }]);
        await replaceThird(cluster, causes[0]!);

        await stop(m1, m2, m3);
        rmSync(databasePath(m1.dataDir));
        rmSync(join(m2.dataDir, "member/wal"), { recursive: true });
        const lost = await diagnoseMembers(m1, m2, m3);
        expect(lost.causes).toMatchObject([{ members: ["m1"], dataAtRisk: "yes" }, { members: ["m2"] }]);
        expect(lost.comparison).toMatchObject({ sameCluster: "not-checked", agree: "not-checked" });
        await followFix(cluster, m1, lost.causes[0]!.fix, FLAGS);
      }),
    );

    it(
      "a quorum of older copies does not have the data of a damaged member",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await m1.puts(pairs(0, 1));
        await stop(m2);
        await copyDirectory(m2.dataDir, `${m2.dataDir}.copy`);
        await tryStart(cluster, m2, FLAGS);
        await m1.puts(pairs(0, 3));
        await stop(m1, m2);
        await copyDirectory(`${m2.dataDir}.copy`, m2.dataDir);
        rmSync(databasePath(m1.dataDir));
        const { causes } = await diagnoseMembers(m1, m2, m3);
        expect(causes).toMatchObject([{ members: ["m1"], dataAtRisk: "yes" }]);
        expect(commandsOf(causes[0]!)).not.toContain("member remove");
        await followFix(cluster, m1, causes[0]!.fix, FLAGS);
        expect(await m2.ctl("get", "k3", "-w", "fields")).toContain('"Version" : 2');
      }),
    );

    it(
      "with one directory, the fix asks the others first",
      withCluster(version, async (cluster, [, , m3]) => {
        rmSync(databasePath(m3.dataDir));
        const [cause] = (await diagnoseMembers(m3)).causes;
        expect(cause!.dataAtRisk).toBe("unknown");
        await followFix(cluster, m3, cause!.fix, FLAGS);
      }),
    );

    it(
      "one that was removed is added again",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        const { memberId } = (await diagnoseMembers(m3)).directories[0]!;
        await inBash(cluster, `etcdctl --endpoints ${m1.clientUrl} member remove ${memberId}`);
        await m1.puts(pairs(0, 1));
        expect(await tryStart(cluster, m3, FLAGS)).toBe(false);
        await stop(m1, m2);
        const { causes, directories } = await diagnoseMembers(m1, m2, m3);
        expect([causes[0]!.id, directories[2]!.starts]).toEqual(["member-removed", "no"]);
        await replaceThird(cluster, causes[0]!);
      }),
    );

    it(
      "one with another value is replaced only if a majority agrees",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        const path = databasePath(m3.dataDir);
        for (const { index } of readFileSync(path, "latin1").matchAll(/value7-/g))
          overwrite(path, index, Buffer.from("V"));
        const undecided = commandsOf((await diagnoseMembers(m1, m3)).causes[0]!);
        expect(undecided).not.toContain("member remove");
        expect((await inBash(cluster, undecided)).stdout).toContain("k7");
        const { causes, comparison } = await diagnoseMembers(m1, m2, m3);
        expect([causes, comparison]).toMatchObject([[{ id: "data-inconsistent", members: ["m3"] }], { agree: "no" }]);
        await replaceThird(cluster, causes[0]!);
      }),
    );
  });
