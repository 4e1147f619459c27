/** Partial salvages with real etcd before and after them. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { Backup } from "../../core/recovery/backup/backup.ts";
import { BUMP_FLAGS, restoreTool } from "../../core/recovery/findings/restore.ts";
import { salvage } from "../../core/recovery/salvage/index.ts";
import { databasePath, FLAGS, REAL_VERSIONS, type RealVersion, startCluster } from "../diagnosis/real-members.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import type { MemberProcess } from "../peers/harness/member-process.ts";
import { run } from "../peers/harness/run.ts";
import { writesIn } from "./truth.ts";

const PAGE = 4096;
const newest = REAL_VERSIONS.at(-1)!;

const pairs = (prefix: string, count: number): [string, string][] =>
  Array.from({ length: count }, (_, at) => [`${prefix}${at}`, `<${prefix}${at}>`.padEnd(900, ".")]);

async function restoreAll(
  version: RealVersion,
  cluster: ClusterProcesses,
  file: string,
  flags: string[] = [],
): Promise<void> {
  const { members, initialCluster } = cluster;
  for (const member of members) {
    await member.stop();
    rmSync(member.dataDir, { recursive: true });
    await run(join(dirname(version.etcd), restoreTool(version.minor)), [
      ...["snapshot", "restore", file, `--data-dir=${member.dataDir}`, `--name=${member.plan.name}`],
      ...[`--initial-cluster=${initialCluster}`, `--initial-advertise-peer-urls=${member.peerUrl}`, ...flags],
    ]);
  }
  await Promise.all(members.map((member) => member.start(initialCluster, "new", FLAGS)));
  await Promise.all(members.map((member) => member.healthy()));
}

/** The read is linearizable, so the member has applied every write. */
async function stateOf(member: MemberProcess): Promise<{ revision: number; count: number }> {
  const text = await member.ctl("get", "", "--prefix", "--keys-only", "-w", "json");
  const { header, count } = JSON.parse(text) as { header: { revision: number }; count: number };
  return { revision: header.revision, count };
}

/** @param change gets the pages that are in use */
async function damage({ dataDir }: MemberProcess, change: (bytes: Buffer) => Buffer): Promise<void> {
  const backup = await Backup.open(databasePath(dataDir));
  backup.close();
  writeFileSync(databasePath(dataDir), change(readFileSync(databasePath(dataDir)).subarray(0, backup.database.bytes)));
}

/** In a cluster that has run on after a defragmentation, the pages above the records are near the end of the file. */
function onlyRecords(bytes: Buffer): Buffer {
  for (let at = 2 * PAGE; at + PAGE <= bytes.length; at += PAGE)
    if (!bytes.subarray(at, at + PAGE).includes(">...")) bytes.fill(0, at, at + PAGE);
  return bytes;
}

async function isMarked(path: string): Promise<boolean> {
  const backup = await Backup.open(path);
  backup.close();
  return backup.database.partial !== undefined;
}

test.skipIf(!newest.installed)(
  `three members with different damage keep all that each has, also with an earlier backup (needs etcd ${newest.minor})`,
  async () => {
    const cluster = await startCluster(newest, 3);
    onTestFinished(() => cluster.end());
    const [m1, m2, m3] = cluster.members as [MemberProcess, MemberProcess, MemberProcess];
    const path = (name: string): string => join(cluster.directory, name);
    await m1.puts(pairs("old", 200));
    await m1.ctl("snapshot", "save", path("backup.db"));
    await restoreAll(newest, cluster, path("backup.db"), BUMP_FLAGS.split(" "));
    await m1.ctl("del", "old7");
    await m1.puts(pairs("new", 200));
    await m1.ctl("compact", "--physical", String((await stateOf(m1)).revision));
    await m1.puts(pairs("last", 2));
    for (const member of cluster.members) await stateOf(member).then(() => member.ctl("defrag"));
    await m1.ctl("snapshot", "save", path("truth.db"));
    for (const member of cluster.members) await member.stop();
    await damage(m1, (bytes) => onlyRecords(bytes.subarray(0, bytes.length / 4)));
    await damage(m2, (bytes) => bytes.fill(0xa5, 2 * PAGE, bytes.length / 2));
    await damage(m3, (bytes) => bytes.fill(0, 0, 40 * PAGE));

    const truth = await writesIn(path("truth.db"));
    let count = 0;
    const writesFrom = async (...inputs: string[]): Promise<string[]> => {
      const report = await salvage(
        inputs.map((input) => ({ path: input })),
        { path: path(`${count++}.db`) },
      );
      return writesIn(report.file);
    };
    const directories = cluster.members.map(({ dataDir }) => dataDir);
    const together = await writesFrom(...directories);
    for (const directory of directories)
      expect(
        (await writesFrom(directory)).filter((write) => truth.includes(write) && !together.includes(write)),
      ).toEqual([]);
    expect(together.length).toBeGreaterThan((await writesFrom(m3.dataDir)).length);
    expect((await writesFrom(...directories, path("backup.db"))).sort()).toEqual(truth.sort());

    await restoreAll(newest, cluster, path(`${count - 1}.db`), BUMP_FLAGS.split(" "));
    expect((await stateOf(m2)).count).toBe(truth.length);
  },
);

for (const version of REAL_VERSIONS)
  test.skipIf(!version.installed)(
    `a partial snapshot restores, and its mark does not enter the cluster (needs etcd ${version.minor})`,
    async () => {
      const cluster = await startCluster(version, 2);
      onTestFinished(() => cluster.end());
      const [m1, m2] = cluster.members as [MemberProcess, MemberProcess];
      const path = (name: string): string => join(cluster.directory, name);
      await m1.puts(pairs("k", 30));
      await m1.ctl("snapshot", "save", path("older.db"));
      await m1.puts(pairs("later", 10));
      await m1.ctl("compact", "--physical", "40");
      await m1.ctl("defrag");
      await m1.ctl("snapshot", "save", path("damaged.db"));
      const bytes = readFileSync(path("damaged.db"));
      const page = Math.floor(bytes.indexOf("<k10>") / PAGE) * PAGE;
      writeFileSync(path("damaged.db"), bytes.fill(0, page, page + PAGE));
      const { file } = await salvage([{ path: path("damaged.db") }, { path: path("older.db") }], {
        path: path("partial.db"),
      });
      expect(await isMarked(file)).toBe(true);

      await restoreAll(version, cluster, file);
      await m1.ctl("put", "k10", "written again");
      const hashOf = async (member: MemberProcess): Promise<string | undefined> => {
        expect(await stateOf(member)).toEqual({ revision: 42, count: 40 });
        return /"hash":(\d+)/.exec(await member.ctl("endpoint", "hashkv", "-w", "json"))![1];
      };
      expect(await hashOf(m1)).toBe(await hashOf(m2));
      await m1.ctl("snapshot", "save", path("next.db"));
      await m2.stop();
      expect([await isMarked(path("next.db")), await isMarked(databasePath(m2.dataDir))]).toEqual([false, false]);
    },
  );
