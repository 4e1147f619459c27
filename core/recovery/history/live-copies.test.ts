/** The states in which a copy of a running member can be. test/backup/history-live-copies makes them with real etcd. */
import { readdirSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import type { Backup } from "../backup/backup.ts";
import { gapsAt } from "../backup/reach.ts";
import { TestBackups } from "../backup/testing/backups.ts";
import { isUnknown } from "../etcd-files/database/read-record.ts";
import { put, remove, type Request, update } from "../salvage/testing/directories.ts";
import { extendHistory, listHistory } from "./index.ts";
import { compare } from "./testing/compare.ts";
import { RecordedCluster } from "./testing/recorded-cluster.ts";
import { kubernetesWorkload, plainWorkload } from "./testing/workloads.ts";

let backups: TestBackups;
beforeEach(() => {
  backups = new TestBackups();
  return () => backups.close();
});
const PAGE_BYTES = 4096;
/** A seed has many copies, so it gets a tenth of the seeds of history.test.ts. */
const SEEDS = Math.ceil(Number(process.env["HISTORY_SEEDS"] ?? 0) / 10);
/** With other seeds, a copy may lack the record that settles two open requests, and then rightly begins after them. */
const SEED_WITHOUT_AMBIGUITY = 2;
/** Its mixed pages pass every check of a salvage. */
const SEED_WITH_STALE_PAGE = 11;
const FIRST_SEED = Number(process.env["HISTORY_FROM"] ?? 1);
const seeds = [SEED_WITHOUT_AMBIGUITY, ...Array.from({ length: SEEDS }, (_, at) => FIRST_SEED + at + 2)];

const open = (path: string, olderSnapshot?: string): Promise<Backup> =>
  backups.open(path, { extendHistory, olderSnapshot });

const segmentsOf = (copy: string): string[] =>
  readdirSync(join(copy, "member/wal"))
    .sort()
    .map((name) => join(copy, "member/wal", name));

interface Moment {
  readonly index: number;
  readonly revision: number;
  /** of a copy of the database */
  readonly path: string;
}

/** Six moments, 60 steps apart. It compacts just before the third and the sixth. */
async function busyCluster(
  workload: typeof plainWorkload,
  seed: number,
): Promise<{ cluster: RecordedCluster; moments: [Moment, Moment, Moment, Moment, Moment, Moment] }> {
  const cluster = await RecordedCluster.start(backups.directory);
  const step = workload(cluster, seed);
  for (const key of ["/idle/a", "/idle/b"]) await cluster.apply(update(key, 0, key));
  const moments: Moment[] = [];
  for (let at = 0; at < 6; at++) {
    for (let done = 0; done < 60; done++) {
      if (at % 3 === 2 && done === 55) await cluster.compact();
      // Objects that are written once remain as anchors.
      if (done % 20 === 10) await cluster.apply(put(`/once/${at}/${done}`));
      await step();
    }
    moments.push({ ...(await cluster.copyDatabase()), ...cluster.position });
  }
  await cluster.stop();
  return { cluster, moments: moments as never };
}

describe.each([
  ["Kubernetes", kubernetesWorkload],
  ["any client", plainWorkload],
])("a copy under the writes of %s", (_, workload) => {
  test.each(seeds)("reaches as far back as its WAL, whichever file was read first (seed %i)", async (seed) => {
    const { cluster, moments } = await busyCluster(workload, seed);
    const [early, , , middle, late, last] = moments;
    for (const first of [1, early.index]) {
      const stopped = await open(cluster.copy(middle.path, [[first, middle.index]]));
      for (const [database, end] of [
        [middle, last.index],
        [late, late.index - 3],
        [late, middle.index],
        [last, late.index],
        [last, middle.index],
      ] as const) {
        const backup = await open(cluster.copy(database.path, [[first, end]]));
        compare(backup, cluster);
        expect(backup.summary.revision).toBe(end === last.index ? last.revision : database.revision);
        expect([backup.reach.gaps.length, await backup.warnings()]).toEqual([
          database === last && backup.reach.usedWal ? 1 : 0,
          [],
        ]);
        // A later compaction removes records that settle the open requests of other clients.
        if (first === 1 || (seed === SEED_WITHOUT_AMBIGUITY && database !== last))
          expect(backup.summary.compactRevision).toBeLessThanOrEqual(stopped.summary.compactRevision);
      }
    }
  });

  test.each(seeds)("has true values around a hole in its WAL, also with a snapshot (seed %i)", async (seed) => {
    const { cluster, moments } = await busyCluster(workload, seed);
    const [early, second, third, middle, late, last] = moments;
    for (const first of [1, early.index])
      for (const end of [late.index, last.index])
        for (const older of [undefined, second.path, middle.path, last.path]) {
          const segments = [
            [first, third.index - 20],
            [third.index - 19, third.index],
            [third.index + 1, end],
          ] as const;
          const copy = cluster.copy(last.path, segments);
          rmSync(segmentsOf(copy)[1]!);
          const backup = await open(copy, older);
          compare(backup, cluster);
          if (first === 1 && older === undefined) expect(backup.summary.compactRevision).toBe(0);
        }
  });

  test.each([...seeds, SEED_WITH_STALE_PAGE])(
    "has the true writes of its WAL beside a database of mixed pages (seed %i)",
    async (seed) => {
      const { cluster, moments } = await busyCluster(workload, seed);
      const [early, , , middle, late, last] = moments;
      const [before, after] = [readFileSync(middle.path), readFileSync(last.path)];
      for (const pages of [2, 4, 7, 11])
        for (const [first, end] of [
          [1, last.index],
          [early.index, last.index],
          [early.index, late.index],
        ] as const) {
          const copy = cluster.copy(last.path, [[first, end]]);
          const mixed = Buffer.concat([before.subarray(0, pages * PAGE_BYTES), after.subarray(pages * PAGE_BYTES)]);
          writeFileSync(join(copy, "member/snap/db"), mixed);
          const backup = await open(copy);
          const isDamaged = (await backup.warnings()).some((warning) => warning.includes("is damaged"));
          if (first === 1) expect(backup.summary.compactRevision).toBe(0);
          if (!isDamaged || first === 1) compare(backup, cluster);
          const { database, summary } = backup;
          if (seed === SEED_WITHOUT_AMBIGUITY && workload === kubernetesWorkload)
            expect(summary.compactRevision).toBeLessThan(early.revision + 30);
          // Otherwise it is the result of a salvage, which may have guessed.
          if (!(await backup.warnings()).join().includes("The writes in its WAL are exact")) continue;
          for (const record of database.records.between(summary.compactRevision + 1, Infinity))
            if (!record.deleted && !isUnknown(record))
              expect(cluster.at(record.key, record.revision)).toMatchObject({
                modRevision: record.revision,
                value: database.value(record),
              });
        }
    },
  );
});

describe("a database that was compacted after the WAL was read", () => {
  /** The WAL ends with revision 7. */
  async function copyBefore(later: readonly Request[]): Promise<Backup> {
    const cluster = await RecordedCluster.start(backups.directory);
    for (const key of ["same", "idle", "once", "twice", "gone"]) await cluster.apply(put(key, "1"));
    await cluster.apply(put("gone", "2"));
    const { index } = cluster.position;
    for (const request of later) await cluster.apply(request);
    const { path } = await cluster.snapshot();
    await cluster.stop();
    const backup = await open(cluster.copy(path, [[1, index]]));
    compare(backup, cluster);
    return backup;
  }

  test("lists only real writes, and says which revisions and values are missing", async () => {
    const backup = await copyBefore([
      put("twice", "2"),
      remove("gone"),
      put("once", "2"),
      put("twice", "3"),
      put("new"),
    ]);
    const { entries, reach } = await listHistory(backup, { after: 6 });
    expect(entries.map(({ revision, change, key }) => `${revision} ${change} ${key}`).sort()).toEqual([
      "10 changed once",
      "11 changed twice",
      "12 created new",
      "12 deleted gone",
      "7 changed gone",
    ]);
    expect(reach.notes).toContainEqual(expect.stringContaining("Writes of revisions 8 to 12 are missing"));
    const unknownAt = (revision: number): string[] =>
      backup.objects.list("", { revision }).flatMap(({ key, record }) => (isUnknown(record) ? key : []));
    expect([7, 8, 11, 12].map(unknownAt)).toEqual([[], ["gone", "twice"], ["gone"], []]);
    expect(backup.objects.plainValue(backup.objects.entry("twice", 10)!.record)).toEqual({
      unavailable: expect.stringContaining("the WAL lacks writes from revision 8 on"),
    });
    expect([gapsAt(backup, 11).length, gapsAt(backup, 12).length]).toEqual([1, 0]);
  });

  test("does not take a value that was written again for its first write", async () => {
    const backup = await copyBefore([put("other"), put("gone", "1")]);
    expect(backup.summary.compactRevision).toBe(0);
  });

  test("is not joined to the WAL of another cluster", async () => {
    const [one, other] = [
      await RecordedCluster.start(backups.directory),
      await RecordedCluster.start(backups.directory),
    ];
    for (const key of ["a", "b"]) await other.apply(put(key));
    for (const value of ["1", "2", "3", "4"]) await one.apply(put("x", value));
    const { path } = await one.snapshot();
    await Promise.all([one.stop(), other.stop()]);
    const backup = await open(other.copy(path, [[1, other.position.index]]));
    expect([backup.reach.walLimit, backup.database.records.keys]).toEqual(["mismatch", ["x"]]);
  });
});

describe("the end of a WAL that was read while it was written", () => {
  test.each([
    ["is cut off inside a record", (path: string, at: number) => truncateSync(path, at)],
    ["has zeros from inside a record on", (path: string, at: number) => zero(path, at, Infinity)],
    ["has zeros before later records", (path: string, at: number) => zero(path, at, at + 1500)],
  ])("%s", async (_, tear) => {
    const cluster = await RecordedCluster.start(backups.directory);
    const moments: string[] = [];
    for (let at = 0; at < 30; at++) {
      await cluster.apply(put(`k${at % 4}`, `<${at}>`.padEnd(1200, ".")));
      if (at === 10 || at === 28) moments.push((await cluster.snapshot()).path);
    }
    await cluster.stop();
    for (const database of moments) {
      const copy = cluster.copy(database, [[1, cluster.position.index]]);
      const [segment] = segmentsOf(copy);
      tear(segment!, readFileSync(segment!).indexOf("<20>") + 10);
      const backup = await open(copy);
      compare(backup, cluster);
      expect(backup.summary.compactRevision).toBe(0);
      expect(backup.summary.revision).toBeGreaterThanOrEqual(21);
    }
  });

  function zero(path: string, from: number, to: number): void {
    const bytes = readFileSync(path);
    writeFileSync(path, bytes.fill(0, from, Math.min(to, bytes.length)));
  }
});

test("the last writes need no temporary copy of the database, and keep their leases", async () => {
  const { cluster, moments } = await busyCluster(kubernetesWorkload, 1);
  const copy = cluster.copy(moments[2].path, [[moments[0].index, moments[5].index]]);
  const backup = await backups.open(copy, { extendHistory, temporaryDirectory: join(backups.directory, "missing") });
  const { database, summary } = backup;
  const live = cluster.keys.flatMap((key) => cluster.at(key) ?? []);
  expect([summary.revision, summary.keys, await backup.warnings()]).toEqual([moments[5].revision, live.length, []]);
  expect(live.map(({ key }) => database.lease(database.records.at(key.toString())!))).toEqual(
    live.map(({ lease }) => lease),
  );
});
