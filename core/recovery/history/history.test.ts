import { beforeEach, describe, expect, test } from "vitest";
import type { Backup } from "../backup/backup.ts";
import { TestBackups } from "../backup/testing/backups.ts";
import {
  AlarmRequest,
  AlarmRequest_AlarmAction as Action,
  AlarmType,
  Compare,
  Compare_CompareTarget,
  RequestOp,
  TxnRequest,
} from "../../base/proto/gen/etcdserverpb.ts";
import { ifUnchanged, put, putOp, remove, type Request, update } from "../salvage/testing/directories.ts";
import { compare } from "./testing/compare.ts";
import { RecordedCluster } from "./testing/recorded-cluster.ts";
import { grant, kubernetesWorkload, plainWorkload, revoke } from "./testing/workloads.ts";
import { extendHistory } from "./index.ts";

let backups: TestBackups;
// Each database is preallocated, so many seeds would fill the disk.
beforeEach(() => {
  backups = new TestBackups();
  return () => backups.close();
});
const SEEDS = Number(process.env["HISTORY_SEEDS"] ?? 4);
/** With other seeds, two open requests may meet, and the history then rightly begins after them. */
const SEED_WITHOUT_AMBIGUITY = 2;
const FIRST_SEED = Number(process.env["HISTORY_FROM"] ?? 1);

const open = (path: string, olderSnapshot?: string): Promise<Backup> =>
  backups.open(path, { withWal: true, extendHistory, olderSnapshot });

async function recorded(requests: readonly Request[]): Promise<RecordedCluster> {
  const cluster = await RecordedCluster.start(backups.directory);
  for (const request of requests) await cluster.apply(request);
  return cluster;
}

const seeds = [SEED_WITHOUT_AMBIGUITY, ...Array.from({ length: SEEDS }, (_, at) => FIRST_SEED + at + 2)];

describe.each([
  ["Kubernetes", kubernetesWorkload],
  ["any client", plainWorkload],
])("the writes of %s", (client, workload) => {
  test.each(seeds)("get their true revisions and values, wherever the WAL begins (seed %i)", async (seed) => {
    const cluster = await RecordedCluster.start(backups.directory);
    const step = workload(cluster, seed);
    const run = async (steps: number): Promise<void> => {
      for (let done = 0; done < steps; done++) await step();
    };
    await run(60);
    const early = await cluster.snapshot();
    await run(40);
    const purged = cluster.position;
    await run(40);
    const late = await cluster.snapshot();
    await run(200);
    await cluster.compact();
    await run(10);
    await cluster.stop();

    const whole = await open(cluster.directory(1));
    expect([whole.summary.compactRevision, compare(whole, cluster)]).toEqual([0, { unknown: 0 }]);
    const partial = await open(cluster.directory(purged.index));
    const { unknown } = compare(partial, cluster);
    expect(partial.reach.walLimit).not.toBe("mismatch");
    expect(compare(await open(cluster.directory(purged.index), early.path), cluster).unknown).toBeLessThanOrEqual(
      unknown,
    );
    const joined = await open(cluster.directory(purged.index), late.path);
    compare(joined, cluster);
    expect(joined.reach.older?.joined).toBe(true);
    expect(joined.summary.compactRevision).toBeLessThanOrEqual(late.revision);
    if (client === "Kubernetes" && seed === SEED_WITHOUT_AMBIGUITY)
      expect(partial.summary.compactRevision).toBeLessThan(purged.revision + 30);
  });
});

describe("a purged WAL", () => {
  /** The WAL has the `kept` requests, and all of them are compacted. */
  async function history(purged: readonly Request[], kept: readonly Request[]): Promise<Backup> {
    const cluster = await recorded(purged);
    const { index } = cluster.position;
    for (const request of kept) await cluster.apply(request);
    await cluster.compact();
    await cluster.stop();
    const backup = await open(cluster.directory(index + 1));
    compare(backup, cluster);
    return backup;
  }

  test("is numbered backward from a record that is left", async () => {
    const backup = await history([put("a", "0")], [put("a", "1"), put("a", "2"), put("a", "3")]);
    expect([backup.summary.compactRevision, backup.reach.unknownValues]).toEqual([2, 1]);
    expect(backup.objects.plainValue(backup.objects.entry("a", 2)!.record)).toEqual({
      unavailable: expect.stringContaining("any snapshot with a revision from 2 to 2 has it"),
    });
  });

  test.each([
    ["deleted a key", [put("old")], 3],
    ["found no key", [put("other")], 0],
  ])("shows by the count that a deletion %s", async (_, purged, deletedAt) => {
    const backup = await history(purged, [put("a"), remove("old"), put("b")]);
    expect([backup.summary.compactRevision, backup.objects.entry("old")?.deletedAt ?? 0]).toEqual([2, deletedAt && 4]);
  });

  test("begins after two deletions of which either can have made the revision", async () => {
    const backup = await history([put("x")], [put("a"), remove("x"), remove("y"), put("b"), put("b", "again")]);
    expect(backup.summary.compactRevision).toBe(4);
    expect(backup.database.records.keys).not.toContain("y");
  });

  test("goes on where an Event or an old lease can have made a revision, and leaves the Event out", async () => {
    const event = { txn: ifUnchanged(Buffer.from("e"), 0, putOp({ key: Buffer.from("e"), lease: 2n })) };
    const backup = await history([grant(1n)], [put("a"), grant(2n), event, revoke(1n), put("b"), revoke(2n), put("c")]);
    expect([backup.summary.compactRevision, backup.reach.unnamedDeletions]).toEqual([0, [3, 5]]);
  });

  test("goes on where old leases expire together, and only some have keys", async () => {
    const leased = (key: string, lease: bigint): Request => ({
      put: putOp({ key: Buffer.from(key), lease }).requestPut,
    });
    const purged = [grant(1n), grant(2n), grant(3n), leased("x", 2n), leased("y", 3n)];
    const backup = await history(purged, [put("a"), revoke(1n), revoke(2n), revoke(3n), put("b")]);
    expect([backup.summary.compactRevision, backup.reach.unnamedDeletions]).toEqual([3, [5, 6]]);
  });

  test("does not trust a count that a later request on the same key could offset", async () => {
    const compare = [Compare.create({ key: Buffer.from("x"), target: Compare_CompareTarget.VERSION, version: 9 })];
    const txn = TxnRequest.create({
      compare,
      success: [RequestOp.create({ requestDeleteRange: remove("x").deleteRange })],
    });
    const backup = await history([put("x")], [put("a"), { txn }, put("b", "1"), remove("x"), put("b", "2")]);
    expect(backup.summary.compactRevision).toBeGreaterThan(3);
  });

  test("does not take a transaction that lost a conflict for the one before the WAL that won", async () => {
    const chain = [3, 4, 5, 6, 7, 8, 9, 10].map((revision) => update("k", revision, `after ${revision}`));
    const backup = await history([put("k"), update("k", 2, "won")], [update("k", 2, "lost"), ...chain]);
    expect(backup.summary.compactRevision).toBeLessThan(9);
  });

  test("leaves out the writes that an alarm refused", async () => {
    const alarm = (action: number): Request => ({
      alarm: AlarmRequest.create({ action, alarm: AlarmType.NOSPACE, memberID: 1n }),
    });
    const kept = [put("a"), alarm(Action.ACTIVATE), update("b", 0, "refused"), alarm(Action.DEACTIVATE)];
    const backup = await history([put("z")], [...kept, update("b", 0, "accepted"), update("b", 4, "later")]);
    expect(backup.summary.compactRevision).toBe(2);
  });

  test("is not used if it does not lead to the database", async () => {
    const [one, other] = await Promise.all(
      [
        ["a", "b", "c"],
        ["a", "x", "c"],
      ].map((keys) => recorded(keys.map((key) => put(key)))),
    );
    for (const cluster of [one!, other!]) {
      await cluster.compact();
      await cluster.stop();
    }
    const backup = await open(one!.directory(1, other));
    expect(backup.database.records.keys).not.toContain("x");
    expect(backup.summary.compactRevision).toBeGreaterThanOrEqual(3);
  });
});

describe("an older snapshot", () => {
  test("is refused if it is of another cluster, or newer", async () => {
    const own = await backups.snapshot([
      ["a", "1"],
      ["b", "2"],
    ]);
    await expect(open(own, await backups.snapshot([["a", "9"]]))).rejects.toThrow("is not an earlier state of");
    await expect(open(await backups.snapshot([["a", "1"]]), own)).rejects.toThrow("is not older than");
  });

  test("gives no value that was replaced before the WAL begins", async () => {
    const cluster = await recorded([put("same", "saved"), put("replaced", "saved")]);
    const older = await cluster.snapshot();
    for (const request of [update("replaced", 3, "in no input"), put("other")]) await cluster.apply(request);
    const { index } = cluster.position;
    for (const request of [put("a"), update("same", 2, "new"), update("replaced", 4, "new")])
      await cluster.apply(request);
    await cluster.compact();
    await cluster.stop();
    const { objects } = await open(cluster.directory(index + 1), older.path);
    const valueOf = (key: string): unknown => objects.plainValue(objects.entry(key, 6)!.record);
    expect(valueOf("same")).toEqual(Buffer.from("saved"));
    expect(valueOf("replaced")).not.toEqual(Buffer.from("saved"));
  });
});
