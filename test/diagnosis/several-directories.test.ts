/** The data directories of three real members: how they compare, and whether the fix replaces or salvages. */
import { readFileSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import type { Cause, DiagnosisReport } from "../../core/contract/diagnosis.ts";
import { diagnose } from "../../core/diagnosis/index.ts";
import { leaveToNightly } from "../nightly.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { badRecord, overwrite, pairs } from "./directory-states.ts";
import { ALL_FIXES, followFix, inBash, keyCount } from "./follow-fix.ts";
import { databasePath, REAL_VERSIONS, type RealVersion, startCluster, tryStart } from "./real-members.ts";

/** With the default election timeout, which a busy computer rarely exceeds. */
const FLAGS = ["--snapshot-count=20"];

type Three = [MemberProcess, MemberProcess, MemberProcess];

const diagnoseMembers = (...members: MemberProcess[]): Promise<DiagnosisReport> =>
  diagnose(
    members.map(({ dataDir }) => ({ path: dataDir })),
    {},
  );
const commandsOf = ({ fix }: Cause): string => fix.map(({ command }) => command).join("\n");

/** Each has applied everything before it stops. */
async function stop(...members: MemberProcess[]): Promise<void> {
  await Promise.all(members.map((member) => expect.poll(() => keyCount(member)).toBeGreaterThan(0)));
  for (const member of members) await member.stop("SIGTERM");
}

/** The test gets 40 keys, of which the stopped m3 has 30, and must leave all three members with all keys. */
function withCluster(
  version: RealVersion,
  test: (cluster: ClusterProcesses, members: Three) => Promise<void>,
): () => Promise<void> {
  return async () => {
    const cluster = await startCluster(version, 3, FLAGS);
    const members = cluster.members as Three;
    try {
      await members[0].puts(pairs(0, 30));
      await stop(members[2]);
      await members[0].healthy();
      await members[0].puts(pairs(30, 40));
      await test(cluster, members);
      for (const member of members) await expect.poll(() => keyCount(member)).toBe(40);
    } finally {
      await cluster.end();
    }
  };
}

async function replaceThird(cluster: ClusterProcesses, { fix }: Cause): Promise<void> {
  await Promise.all(cluster.members.slice(0, 2).map((member) => tryStart(cluster, member, FLAGS)));
  await followFix(cluster, cluster.members[2]!, fix, FLAGS);
}

if (!ALL_FIXES) leaveToNightly("fixes", "three members of each real etcd other than 3.6");

for (const version of REAL_VERSIONS.filter(({ minor }) => minor === "3.6" || ALL_FIXES))
  describe.skipIf(!version.installed)(`three members of real etcd ${version.minor}`, () => {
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
      "one that began its own cluster is replaced",
      withCluster(version, async (cluster, [m1, m2, m3]) => {
        await stop(m1, m2);
        const old = `${m3.dataDir}.old`;
        renameSync(m3.dataDir, old);
        await m3.start(`m3=${m3.peerUrl}`, "new");
        await m3.healthy();
        await m3.stop("SIGTERM");
        const { causes, comparison } = await diagnoseMembers(m1, m2, m3);
        expect(comparison).toMatchObject({ sameCluster: "no", newest: [] });
        expect(causes).toMatchObject([{ id: "cluster-id-mismatch", members: ["m3"] }]);
        const undecided = await diagnoseMembers(m1, m3);
        expect(undecided.causes).toMatchObject([{ id: "cluster-id-mismatch", members: ["m1", "m3"] }]);
        const copies = await diagnose([{ path: old }, { path: m3.dataDir }]);
        expect(copies.causes).toEqual([]);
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
