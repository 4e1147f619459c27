/** `quorum-lab salvage --revision` and `--at`, with real etcd before and after them. */
import { mkdirSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import type { SalvageReport } from "../../core/contract/diagnosis/report.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { BUMP_FLAGS, REVISION_BUMP } from "../../core/recovery/findings/restore.ts";
import { copyDirectory, databasePath, filesOf, FLAGS, REAL_VERSIONS, startCluster } from "../diagnosis/real-members.ts";
import { ownProgram } from "../kube/servers.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { run } from "../peers/harness/run.ts";
import { quorumLab, quorumLabOrThrow } from "../shell/quorum-lab.ts";
import { withRestored } from "./restored.ts";
import { readSettings } from "./settings.ts";
import { differences } from "./truth.ts";
import { ALL_KEYS, type History, Workload } from "./workload.ts";

const newest = REAL_VERSIONS.at(-1)!;
const ROUNDS = 12;
const SNAPSHOT_ROUND = 2;

/** The clock is made up, so that the test does not wait. A round takes ten seconds. */
const timeOf = (round: number): string => new Date(Date.UTC(2026, 2, 1, 14, 5, 10 * round)).toISOString();

function nodeLease(round: number): { key: Buffer; value: Buffer } {
  const lease = {
    apiVersion: "coordination.k8s.io/v1",
    kind: "Lease",
    metadata: { name: "node", namespace: "kube-system" },
    spec: { holderIdentity: "node", renewTime: timeOf(round) },
  };
  return { key: Buffer.from("/registry/leases/kube-system/node"), value: Buffer.from(JSON.stringify(lease)) };
}

/** Each round renews a Lease, and then writes at random. @returns `renewals`: the revision of each round's renewal */
async function work(member: MemberProcess, snapshot: string): Promise<{ history: History; renewals: number[] }> {
  const client = new Client(connect(member.clientUrl));
  try {
    const [workload, renewals] = [await Workload.begin(client, seededRandom(75)), new Array<number>()];
    // These mark the keys as those of Kubernetes.
    for (const name of ["default", "kube-system"]) {
      const value = Buffer.from(JSON.stringify({ apiVersion: "v1", kind: "Namespace", metadata: { name } }));
      await client.put({ key: Buffer.from(`/registry/namespaces/${name}`), value });
    }
    for (let round = 0; round < ROUNDS; round++) {
      renewals.push((await client.put(nodeLease(round))).header!.revision);
      await workload.write(15);
      if (round === SNAPSHOT_ROUND) await member.ctl("snapshot", "save", snapshot);
    }
    await client.compact({ revision: await workload.settle(), physical: true });
    return { history: await workload.end(), renewals };
  } finally {
    client.close();
  }
}

for (const version of REAL_VERSIONS)
  test.skipIf(!version.installed)(`restores a compacted moment (needs etcd ${version.minor})`, async () => {
    const cluster = await startCluster(version, 1, [...FLAGS, "--bcrypt-cost=4"]);
    onTestFinished(() => cluster.end());
    const [member, cwd] = [cluster.members[0]!, join(cluster.directory, "work")];
    mkdirSync(cwd);
    const { history, renewals } = await work(member, join(cwd, "older.db"));
    await member.stop();
    await copyDirectory(member.dataDir, join(cwd, "m1"));
    const salvage = async (...args: string[]): Promise<SalvageReport> =>
      JSON.parse((await quorumLabOrThrow(["salvage", ...args, "--json"], { cwd })).stdout) as SalvageReport;

    const byRevision = await salvage("m1", "older.db", "--revision", String(renewals[5]! + 4), "-o", "revision.db");
    const byTime = await salvage("m1", "older.db", "--at", timeOf(8.5), "-o", "time.db");
    expect(byRevision.revision).toBe(renewals[5]! + 4);
    expect(byTime.revision).toBeGreaterThanOrEqual(renewals[6]!);
    expect(byTime.revision).toBeLessThanOrEqual(renewals[8]!);
    for (const report of [byRevision, byTime]) {
      const laterRevisions = history.changes.at(-1)!.modRevision - report.revision;
      expect(report).toMatchObject({ complete: true, missing: [], rollback: { laterRevisions } });
      expect(report.sources[0]).toContain("older.db");
      // The advice is to bump, which the pinned release of 3.4 cannot do.
      const isBumped = report === byTime && version.minor !== "3.4";
      const [{ header, kvs }, settings] = await withRestored(
        version,
        join(cwd, report.file),
        async (client) => [await client.range(ALL_KEYS), await readSettings(client)] as const,
        isBumped ? BUMP_FLAGS.split(" ") : [],
      );
      expect(header!.revision).toBe(report.revision + (isBumped ? REVISION_BUMP : 0));
      expect(differences(history, report, kvs, settings)).toEqual([]);
    }
    if (version !== newest) return;

    const extract = byTime.next[0]!.command.replace("-n NAMESPACE", "-n kube-system lease node");
    const exported = await run("bash", ["-c", `PATH="$0:$PATH"; ${extract}`, ownProgram("")], { cwd });
    expect(exported.stdout).toContain(timeOf(renewals.findLastIndex((one) => one <= byTime.revision)).slice(0, 19));

    const late = await quorumLab(["salvage", "m1", "older.db", "--at", timeOf(99), "-o", "no.db"], { cwd });
    expect([late.code, late.stderr]).toEqual([1, expect.stringContaining("is after the history of m1")]);
    const alone = await quorumLab(["salvage", "older.db", "--at", timeOf(1), "-o", "no.db"], { cwd });
    expect([alone.code, alone.stderr]).toEqual([1, expect.stringContaining("no input has one")]);

    // The times come from any member, also from an archive, and also without a database.
    mkdirSync(join(cwd, "broken/member/wal"), { recursive: true });
    writeFileSync(join(cwd, "broken/member/wal/0000000000000000-0000000000000000.wal"), "");
    rmSync(databasePath(join(cwd, "m1")));
    // The rest of the 64 MB is preallocated.
    truncateSync(filesOf(join(cwd, "m1"), "wal")[0]!, 1024 * 1024);
    await run("tar", ["-cf", "m1.tar", "m1"], { cwd });
    const archived = await salvage("broken", "m1.tar", "--at", timeOf(8.5), "-o", "archived.db");
    expect(archived).toMatchObject({ complete: true, revision: byTime.revision });
  });

test.each([
  [["d", "--at", "14:05", "--revision", "5"], "cannot be combined"],
  [["d", "--at", "812"], "For a revision, use --revision"],
  [["d", "--revision", "0"], "must be a positive integer"],
  [["-", "--at", "14:05"], "cannot read a pipe"],
])("refuses %j", async (args, message) => {
  const { code, stderr } = await quorumLab(["salvage", ...args, "-o", "x.db"]);
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});
