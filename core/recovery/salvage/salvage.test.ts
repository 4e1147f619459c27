import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { RequestHeader } from "../../base/proto/gen/internalpb.ts";
import type { SalvageReport } from "../../contract/diagnosis/report.ts";
import { encodeStored } from "../../kubernetes/schema/index.ts";
import { Backup } from "../backup/backup.ts";
import { scanWal } from "../data-directory/wal-scan.ts";
import { PageFile } from "../etcd-files/database/page-file.ts";
import { bucketRoots } from "../etcd-files/database/scan.ts";
import { TreeWalk } from "../etcd-files/database/tree-walk.ts";
import { extractObjects } from "../backup/extract/index.ts";
import { TestBackups } from "../backup/testing/backups.ts";
import { salvage } from "./salvage.ts";
import { publish } from "./output.ts";
import {
  compact,
  type DirectoryPlan,
  extended,
  logOf,
  overwrite,
  put,
  putOp,
  remove,
  type Request,
  update,
  writeDirectory,
} from "./testing/directories.ts";
import { salvageText } from "./text.ts";

const PAGE = 4096;
const backups = new TestBackups();
afterAll(() => backups.close());

const fresh = (): string => mkdtempSync(join(backups.directory, "d"));
const databaseOf = (path: string): string => join(path, "member/snap/db");
const segmentsOf = (path: string): [string, string][] =>
  readdirSync(join(path, "member/wal")).map((name) => [name, join(path, "member/wal", name)]);
/** In `logOf(puts(n))`, the key kN has revision N + 2 and index N + 3. A leaf has about four. */
const puts = (count: number): Request[] =>
  Array.from({ length: count }, (_, at) => put(`k${at}`, `<${at}>`.padEnd(800, ".")));
const zeroPage = (bytes: Buffer, at: number): Buffer => bytes.fill(0, at - (at % PAGE), at - (at % PAGE) + PAGE);
const flip = (bytes: Buffer, at: number): number => (bytes[at]! ^= 1);
const alarm = (type: number, isRaised = true): Request => ({
  alarm: { alarm: type, memberID: 1n, action: pb.AlarmRequest_AlarmAction[isRaised ? "ACTIVATE" : "DEACTIVATE"] },
});
const configMap = (name: string, color: string): Buffer =>
  encodeStored({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "shop" }, data: { color } });

async function directory(plan: DirectoryPlan): Promise<string> {
  const path = fresh();
  await writeDirectory(path, plan);
  return path;
}

function valuesOf({ database }: Backup): Record<string, string> {
  const live = [...database.records.latest()].filter(({ deleted }) => !deleted);
  return Object.fromEntries(live.map((record) => [record.key, database.value(record).toString()]));
}

async function salvaged(
  ...inputs: (string | DirectoryPlan)[]
): Promise<SalvageReport & { values: Record<string, string>; text: string }> {
  const paths = await Promise.all(
    inputs.map(async (one) => ({ path: typeof one === "string" ? one : await directory(one) })),
  );
  const report = await salvage(paths, { path: join(fresh(), "out.db") });
  const backup = await backups.open(report.file);
  expect(backup.summary).toMatchObject({ digest: "valid", damaged: false, revision: report.revision });
  return { ...report, values: valuesOf(backup), text: salvageText(report) };
}

const log = logOf(puts(40));

describe("the WAL", () => {
  const segments = [log.slice(0, 15), log.slice(15, 30), log.slice(30)];

  test("is replayed across segments, on a stale database or on none", async () => {
    for (const plan of [{ commits: [log.slice(0, 8)] }, {}])
      expect(await salvaged({ ...plan, segments })).toMatchObject({
        complete: true,
        revision: 41,
        keys: 40,
        missing: [],
        etcdVersion: "3.6",
      });
  });

  test("is replayed up to a missing segment, and the later writes are named", async () => {
    const path = await directory({ segments });
    rmSync(segmentsOf(path)[1]![1]);
    const { verdict, text } = await salvaged(path);
    expect(verdict).toBe("Exact up to revision 14: 13 keys. Later writes may be missing.");
    expect(text).toContain("in no readable WAL: 16 to 30.");
    expect(text).toContain("Left out 12 later writes in the WAL, because entry 16 is missing. Affected: k28, k29");
  });

  test("is read past a bad record, which another member supplies", async () => {
    const [a, b] = [await directory({ segments }), await directory({ segments, member: 2 })];
    overwrite(segmentsOf(a)[1]![1], "<20>", flip);
    overwrite(segmentsOf(b)[2]![1], "<35>", zeroPage);
    const { damage, runs } = await scanWal(new Map(segmentsOf(a)));
    expect(damage).toMatchObject([{ kind: "corrupt", resumed: true, before: { last: { index: 22 } } }]);
    expect(runs.map(({ first }) => first)).toEqual([1, 24]);
    expect(await salvaged(a)).toMatchObject({ complete: true, keys: 20 });
    expect(await salvaged(a, b)).toMatchObject({ complete: true, keys: 40 });
  });

  test("is not enough by itself if the cluster had data before it", async () => {
    await expect(salvaged({ segments: [log.slice(9)] })).rejects.toThrow("no database, and its WAL begins at entry 10");
    await expect(salvaged({ segments, restored: true })).rejects.toThrow("after the restore of a snapshot");
    const kubernetes = logOf([update("/registry/configmaps/shop/a", 900, configMap("a", "red"))]);
    await expect(salvaged({ segments: [kubernetes] })).rejects.toThrow("expects revision 900");
  });

  test("is used if only the database beside it is named", async () => {
    const { keys, text } = await salvaged(databaseOf(await directory({ commits: [log.slice(0, 8)], segments })));
    expect(keys).toBe(40);
    expect(text).toMatch(/Restore it on every member.*\n$/);
  });

  test("continues a snapshot that is given beside it", async () => {
    const snapshot = (await salvaged({ segments: [log.slice(0, 20)] })).file;
    expect(await salvaged({ segments: [log.slice(9)] }, snapshot)).toMatchObject({ complete: true, keys: 40 });
  });

  test("is not applied to the database of another cluster", async () => {
    const other = logOf(Array.from({ length: 20 }, (_, at) => put(`other${at}`)));
    const { keys, text } = await salvaged({ commits: [other], segments: [log.slice(9)] });
    expect(keys).toBe(20);
    expect(text).toContain("the WAL does not continue the database");
  });

  test("is replayed up to a request of an unknown type", async () => {
    const { keys, text } = await salvaged({
      segments: [logOf([put("a"), { header: RequestHeader.create({ ID: 1n }) }, put("b")])],
    });
    expect([keys, text]).toEqual([1, expect.stringContaining("entry 4 has a request of an unknown type")]);
  });
});

describe("a WAL that begins after a restore", () => {
  const later = logOf([put("a"), put("b"), remove("k0")]);
  const restored = { segments: [later], restored: true };
  const old = { commits: [logOf(puts(40), 3)] };

  test("is not complete if etcd has replayed it on an empty database", async () => {
    expect((await salvaged({ ...restored, commits: [later] })).text).toMatch(
      /^Partial: 2 keys[^]*add the snapshot that was restored/,
    );
  });

  test("is replayed on a snapshot, with the new members, and the assumptions are named", async () => {
    for (const plan of [{ state: { commit: 1 } }, { commits: [later] }]) {
      const report = await salvaged({ ...restored, ...plan }, old);
      expect(report).toMatchObject({ complete: false, keys: 41, revision: 44, missing: [] });
      expect(report.warnings.join()).toMatch(/^Assumed that .* is the snapshot.*did not use --bump-revision/);
    }
  });

  test.each([0, 5, 1_000_000_000])("keeps Kubernetes' transactions after a bump of %i", async (bump) => {
    const writes = [update("k0", 2, "first"), update("k0", 42 + bump, "second"), update("k0", 42 + bump, "conflict")];
    const report = await salvaged({ restored: true, segments: [logOf(writes)] }, old);
    expect(report).toMatchObject({ complete: false, revision: 43 + bump, values: { k0: "second" } });
    expect(report.text.includes(`used --bump-revision ${bump},`)).toBe(bump > 0);
  });

  test("names the keys that do not fit the snapshot", async () => {
    const segments = [logOf([update("k0", 50, "x"), update("unknown", 51, "x")])];
    expect((await salvaged({ restored: true, segments }, old)).doubtfulKeys).toMatchObject([
      { key: "k0" },
      { key: "unknown" },
    ]);
  });

  test("is complete with its database or a later snapshot, and lacks no entry from before the restore", async () => {
    const assumed = await backups.open((await salvaged(restored, old)).file);
    // A snapshot of the running cluster has only the database's pages, and so no mark of a partial salvage.
    const file = backups.file(readFileSync(assumed.input.databasePath).subarray(0, assumed.database.bytes));
    const path = await directory(restored);
    writeFileSync(databaseOf(path), readFileSync(file));
    for (const inputs of [
      [path, old],
      [restored, file],
    ])
      expect(await salvaged(...inputs)).toMatchObject({ complete: true, keys: 41, missing: [] });
  });
});

describe("entries after the stored commit index", () => {
  const common = logOf([put("a")], 3);
  const leader = { segments: [extended(common, 2, [put("tail")])], state: { commit: common.length } };
  const keysOf = async (...plans: DirectoryPlan[]): Promise<string[]> => Object.keys((await salvaged(...plans)).values);

  test("count on a single member, and on a majority", async () => {
    expect(await keysOf({ segments: [logOf([put("a")])], state: { commit: 1 } })).toEqual(["a"]);
    expect(await keysOf(leader, { ...leader, member: 2 })).toEqual(["a", "tail"]);
  });

  test("are left out and named on a minority, even in two copies", async () => {
    const { values, text } = await salvaged(leader, leader);
    expect(Object.keys(values)).toEqual(["a"]);
    expect(text).toContain("no given member shows that entry 6 was committed. Affected: tail.");
    expect(text).toContain("1 of 3 voting members");
  });

  test("are left out on a majority that may have got them in a later term", async () => {
    expect(await keysOf(leader, { ...leader, member: 2, state: { ...leader.state, term: 4 } })).toEqual(["a"]);
  });

  test("give way to those of a later leader", async () => {
    const later = extended(common, 3, [put("winner")]);
    expect(await keysOf(leader, { segments: [later], member: 2 })).toEqual(["a", "winner"]);
    expect(await keysOf({ segments: [[...leader.segments[0]!, later.at(-1)!]] })).toEqual(["a", "winner"]);
  });

  test("are not confirmed by a commit index after damage, which may hide their replacement", async () => {
    const later = extended(common, 3, [put("winner"), put("b")]);
    const path = await directory({ segments: [common, [leader.segments[0]!.at(-1)!, ...later.slice(-2)]] });
    overwrite(segmentsOf(path)[1]![1], "value of winner", flip);
    expect(Object.keys((await salvaged(path)).values)).toEqual(["a"]);
  });
});

describe("members", () => {
  const forked = extended(log.slice(0, 30), 2, [put("x"), put("y")]);

  test.each<[string, DirectoryPlan]>([
    ["belong to different clusters (1 and 2)", { segments: [log], cluster: 2 }],
    ["only one of them was restored", { segments: [log], restored: true }],
    ["their entries 31 differ", { segments: [forked] }],
    ["different keys at revision 31", { commits: [forked] }],
  ])("are refused: %s", async (message, other) => {
    await expect(salvaged({ commits: [log], segments: [log] }, { ...other, member: 2 })).rejects.toThrow(message);
  });

  test("are not combined unless they have something in common", async () => {
    const { keys, text } = await salvaged({ segments: [forked] }, { segments: [log.slice(32)], member: 2 });
    expect([keys, text]).toEqual([30, expect.stringContaining("Not used, because nothing shows the same history")]);
  });

  test("fill each other's lost pages", async () => {
    const [a, b] = [await directory({ commits: [log] }), await directory({ commits: [log] })];
    overwrite(databaseOf(a), "<10>", zeroPage);
    overwrite(databaseOf(b), "<25>", zeroPage);
    expect(await salvaged(a, b)).toMatchObject({ complete: true, keys: 40 });
  });

  test("outvote a changed value, and two of them cannot", async () => {
    const path = await directory({ commits: [log] });
    overwrite(databaseOf(path), "<10>", flip);
    expect((await salvaged(path, { commits: [log] })).doubtfulKeys).toMatchObject([{ key: "k10", doubt: "altered" }]);
    const { complete, values } = await salvaged(path, { commits: [log] }, { commits: [log] });
    expect([complete, values["k10"]!.slice(0, 4)]).toEqual([true, "<10>"]);
  });
});

describe("a database", () => {
  test("with a lost page is partial, and names the revisions", async () => {
    const path = await directory({ commits: [log] });
    overwrite(databaseOf(path), "<10>", zeroPage);
    const report = await salvaged(databaseOf(path));
    expect(report).toMatchObject({ complete: false, keys: 36, lostRevisions: [{ from: 10, to: 13 }] });
    expect(report.text).toMatch(/^Partial: [^]*written or deleted at revisions 10 to 13 may be missing/);
  });

  test.each([zeroPage, flip])("is repaired from a purged WAL: %o", async (change) => {
    const path = await directory({ commits: [log], segments: [log.slice(9)] });
    overwrite(databaseOf(path), "<20>", change);
    const { complete, values } = await salvaged(path);
    expect([complete, values["k20"]!.slice(0, 4)]).toEqual([true, "<20>"]);
  });

  test("whose index is ahead of its records gets the writes between them", async () => {
    const commits = [[...log.slice(0, 20), { ...log[24]!, data: undefined }]];
    expect(await salvaged({ commits, segments: [log.slice(9)] })).toMatchObject({ complete: true, keys: 40 });
  });

  test("whose records are ahead of its index does not get those writes a second time", async () => {
    const all = extended(log.slice(0, 20), 2, [{ authRoleAdd: { name: "a" } }, put("x"), put("y"), put("z")]);
    const commits = [[...all.slice(0, 23), { ...all[20]!, data: undefined }]];
    expect(await salvaged({ commits, segments: [all.slice(9)] })).toMatchObject({ complete: true, revision: 22 });
  });

  test("falls back to its older meta page", async () => {
    const path = await directory({ commits: [log.slice(0, 30), log.slice(30)] });
    overwrite(databaseOf(path), "<33>", zeroPage);
    const { text } = await salvaged(databaseOf(path));
    expect(text).toMatch(/^Complete up to revision 29, but not verified: [^]*older meta page[^]*reached revision 41/);
  });

  test("is complete if only its unused end is cut off", async () => {
    const bytes = readFileSync(databaseOf(await directory({ commits: [log] })));
    expect((await salvaged(backups.file(Buffer.concat([bytes, Buffer.alloc(1_000_001)])))).complete).toBe(true);
  });

  test("is not complete if a stale root page ends before the compacted revision", async () => {
    const path = databaseOf(await directory({ commits: [log, extended(log, 2, [compact(41)]).slice(-1)] }));
    const [file, bytes] = [new PageFile(path), readFileSync(path)];
    const { page } = bucketRoots(new TreeWalk(file), file.meta!.root).get("key") as { page: number };
    file.close();
    const leaf = Math.floor(bytes.indexOf("<0>") / PAGE) * PAGE;
    // All but the page's ID.
    bytes.copy(bytes, page * PAGE + 8, leaf + 8, leaf + PAGE);
    expect(await salvaged(backups.file(bytes))).toMatchObject({ complete: false, keys: 40 });
  });

  test("is found without its meta pages", async () => {
    const bytes = readFileSync(databaseOf(await directory({ commits: [log] }))).fill(0, 0, 2 * PAGE);
    expect(await salvaged(backups.file(bytes))).toMatchObject({ complete: true, keys: 40 });
    await expect(salvaged(backups.file("some text"))).rejects.toThrow("no readable record");
  });

  test("with zeros inside a value names its object, but a value of only zeros is no damage", async () => {
    const value = configMap("big", `${"x".repeat(9000)}<middle>${"x".repeat(9000)}`);
    const path = await directory({
      commits: [logOf([put("/registry/configmaps/shop/big", value), put("zeros", Buffer.alloc(9000))])],
    });
    expect((await salvaged(path)).complete).toBe(true);
    overwrite(databaseOf(path), "<middle>", zeroPage);
    expect(await salvaged(path)).toMatchObject({
      complete: false,
      doubtfulKeys: [{ object: "configmaps shop/big", doubt: "altered" }],
    });
  });

  test.each(["plain", "encrypted", "plain-etcd34", "kubeadm-etcd35"] as const)(
    "of a real cluster shows no false damage: %s",
    async (name) => {
      expect(await salvaged(backups.fixture(name))).toMatchObject({ complete: true, doubtfulKeys: [] });
    },
  );

  test("that has lost a key still gets its later transactions, which are named", async () => {
    const later = extended(log, 2, [update("k10", 12, "first"), update("k10", 12, "conflict"), put("\x1b[2Jnew")]);
    const path = await directory({ commits: [log], segments: [later.slice(30)] });
    overwrite(databaseOf(path), "<10>", zeroPage);
    const { values, revision, doubtfulKeys, lostRevisions, text } = await salvaged(path);
    expect([values["k10"], revision, doubtfulKeys.length]).toEqual(["first", 43, 2]);
    expect(lostRevisions.at(-1)).toEqual({ from: 42, to: 43 });
    expect(text).toContain("after revision 41 had to be guessed");
    expect(text).not.toContain("\x1b");
  });
});

describe("alarms", () => {
  const { NOSPACE, CORRUPT } = pb.AlarmType;

  test("refuse the same writes again, and are cleared", async () => {
    const all = extended(log, 2, [alarm(NOSPACE), put("refused"), alarm(NOSPACE, false), put("b"), alarm(NOSPACE)]);
    for (const applied of [40, 44, 45, 47]) {
      const { text } = await salvaged({ commits: [all.slice(0, applied)], segments: [all.slice(9)] });
      expect(text).toMatch(/^Complete up to revision 42, but not verified: 41 keys[^]*Cleared the NOSPACE alarm/);
    }
  });

  test("make a nested transaction a guess, because releases differ", async () => {
    const requestTxn = pb.TxnRequest.create({ success: [putOp(put("nested").put!)] });
    const txn = pb.TxnRequest.create({ success: [pb.RequestOp.create({ requestTxn })] });
    expect(await salvaged({ segments: [logOf([alarm(NOSPACE), { txn }])] })).toMatchObject({
      complete: false,
      doubtfulKeys: [{ key: "nested", doubt: "missing" }],
    });
  });

  test("keep a corrupt member's database from being called complete", async () => {
    expect((await salvaged({ commits: [extended(log, 2, [alarm(CORRUPT)])] })).text).toMatch(
      /^Partial[^]*A CORRUPT alarm/,
    );
  });
});

test("lost leases and users are reported, and lock nobody out", async () => {
  const names = ["root", ...Array.from({ length: 30 }, (_, at) => `<user>${at}`)];
  const ids = Array.from({ length: 40 }, (_, at) => Buffer.from("<lease>\0").readBigInt64BE() + BigInt(at));
  const path = await directory({
    commits: [
      logOf([
        ...ids.map((ID) => ({ leaseGrant: { ID, TTL: 60 } })),
        { put: { ...put("leased").put!, lease: ids[0]! } },
        ...names.map((name) => ({ authUserAdd: pb.AuthUserAddRequest.create({ name }) })),
        { authUserGrantRole: { user: "root", role: "root" } },
        { authEnable: {} },
      ]),
    ],
  });
  for (const text of ["<user>", "<lease>"]) overwrite(databaseOf(path), text, zeroPage);
  const { text, file } = await salvaged(path);
  expect(text).toMatch(/^Partial[^]*Leases may be missing[^]*Users, roles[^]*Auth is disabled/);
  expect((await backups.open(file)).database.metadata).toMatchObject({ leases: 1, authEnabled: false });
});

describe("the output", () => {
  test("is private, may be an empty file, and leaves the input as it was", async () => {
    const path = await directory({ commits: [log.slice(0, 8)], segments: [log] });
    const [before, output] = [readFileSync(databaseOf(path)), backups.file("")];
    await salvage([{ path }], { path: output });
    expect(statSync(output).mode & 0o777).toBe(0o600);
    expect(readFileSync(databaseOf(path)).equals(before)).toBe(true);
  });

  test("replaces nothing, and is not inside an input", async () => {
    const [path, outside] = [await directory({ segments: [log] }), fresh()];
    writeFileSync(join(outside, "file"), "mine");
    mkdirSync(join(outside, "directory"));
    symlinkSync(join(path, "member"), join(outside, "link"));
    symlinkSync(databaseOf(path), join(outside, "dangling"));
    const refusals = {
      file: "it exists, and may be outdated. Choose another name",
      dangling: "it exists",
      directory: "is a directory",
      "link/out.db": "is inside",
      "no/out.db": "no such file",
    };
    for (const [name, message] of Object.entries(refusals))
      await expect(salvage([{ path }], { path: join(outside, name) })).rejects.toThrow(message);
    await expect(publish(backups.file("late"), { path: join(outside, "file") })).rejects.toThrow("it exists");
    expect(readFileSync(join(outside, "file"), "utf8")).toBe("mine");
  });

  test("does not appear if the work is canceled, or if a database changes meanwhile", async () => {
    const [path, outside, stop] = [await directory({ commits: [log] }), fresh(), new AbortController()];
    const start = (signal = new AbortController().signal): Promise<unknown> =>
      salvage([{ path }], { path: join(outside, "out.db") }, { signal });
    const canceled = start(stop.signal);
    stop.abort(new Error("canceled"));
    await expect(canceled).rejects.toThrow("canceled");
    let writer = setImmediate(function append() {
      writeFileSync(databaseOf(path), "\0", { flag: "a" });
      writer = setImmediate(append);
    });
    await expect(start().finally(() => clearImmediate(writer))).rejects.toThrow("Stop etcd first");
    expect(readdirSync(outside)).toEqual([]);
  });

  test("needs at least one data directory, and at most 16", async () => {
    await expect(salvaged(fresh())).rejects.toThrow("has no data directory");
    await expect(salvaged(...Array<string>(17).fill(await directory({ segments: [log] })))).rejects.toThrow(
      "the limit is 16",
    );
  });
});

describe("reading a data directory", () => {
  test("includes the writes in its WAL, also without a database, and keeps the history", async () => {
    for (const plan of [{ commits: [log.slice(0, 8)] }, {}]) {
      const path = await directory({ ...plan, segments: [extended(log, 2, [remove("k0"), put("a"), compact(43)])] });
      const temporaryDirectory = fresh();
      const backup = await Backup.open(path, { withWal: true, temporaryDirectory });
      expect([backup.summary.keys, backup.objects.entry("k0")?.deletedAt, await backup.warnings()]).toEqual([
        40,
        42,
        [],
      ]);
      backup.close();
      expect(readdirSync(temporaryDirectory)).toEqual([]);
    }
  });

  test("warns of writes that may be uncommitted, and of those that it cannot show", async () => {
    const warnings = async (plan: DirectoryPlan, temporaryDirectory = fresh()): Promise<string> =>
      (await (await backups.open(directory(plan), { withWal: true, temporaryDirectory })).warnings()).join("\n");
    expect(await warnings({ segments: [logOf([put("a")], 3)], state: { commit: 4 } })).toContain(
      "1 write at the end of the WAL",
    );
    expect(await warnings({ commits: [log.slice(0, 8)], segments: [log.slice(20)] })).toContain(
      "Left out 22 later writes",
    );
    expect(await warnings({ commits: [log.slice(0, 8)], segments: [log] }, join(fresh(), "no"))).toMatch(
      /was not replayed[^]*34 writes/,
    );
  });

  test.each(["the WAL", "free pages"])("finds a compacted object in %s", async (place) => {
    const key = "/registry/configmaps/shop/gone";
    const writes = extended(log, 2, [
      update(key, 0, configMap("gone", "red")),
      update(key, 42, configMap("gone", "green")),
      update(key, 42, configMap("gone", "conflict")),
      update("/registry/configmaps/shop/refused", 7, configMap("refused", "red")),
      ...puts(40),
    ]);
    const all = extended(writes, 2, [
      remove(key),
      put("/registry/configmaps/shop/kept", configMap("kept", "red")),
      compact(85),
    ]);
    const path = await directory({
      commits: [writes, all.slice(writes.length)],
      segments: [place === "the WAL" ? all : all.slice(-1)],
    });
    if (place === "the WAL") overwrite(databaseOf(path), "green", zeroPage);
    expect((await backups.open(path, { withWal: true })).objects.entry(key)).toBeUndefined();
    const backup = await backups.open(path, { withWal: true, withCompacted: true });
    expect(backup.objects.list("configmaps", { show: "deleted" })).toMatchObject([{ name: "gone", deletedAt: 85 }]);
    expect(await backup.warnings()).toEqual([expect.stringContaining("Found 1 deleted key outside the history")]);
    const { yaml } = await extractObjects(
      backup,
      { namespace: "shop", targets: [{ type: "cm", name: "gone" }] },
      { secrets: true },
    );
    expect(yaml).toContain("color: green");
  });
});
