/** What a salvage makes of several inputs, of its own partial results, and of the files beside the data. */
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, renameSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, test } from "vitest";
import { TestChecks } from "../backup/check/testing/checks.ts";
import { tar } from "../backup/testing/containers.ts";
import * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { RequestHeader } from "../../base/proto/gen/internalpb.ts";
import type { SalvageReport } from "../../contract/diagnosis/report.ts";
import { salvage } from "./salvage.ts";
import {
  compact,
  type DirectoryPlan,
  extended,
  ifUnchanged,
  logOf,
  overwrite,
  put,
  remove,
  type Request,
  writeDirectory,
} from "./testing/directories.ts";
import { salvageText } from "./text.ts";

const PAGE = 4096;
const backups = new TestChecks();
afterAll(() => backups.close());

const fresh = (): string => mkdtempSync(join(backups.directory, "d"));
const databaseOf = (path: string): string => join(path, "member/snap/db");
const segmentsOf = (path: string): string[] =>
  readdirSync(join(path, "member/wal")).map((name) => join(path, "member/wal", name));
/** The key kN has revision N + 2. A leaf has four, such as k8 to k11. */
const puts = Array.from({ length: 40 }, (_, at) => put(`k${at}`, `<${at}>`.padEnd(800, ".")));
const log = logOf(puts);

/** @param lost the numbers of the keys whose pages are zeroed */
async function directory(plan: DirectoryPlan, ...lost: number[]): Promise<string> {
  const path = fresh();
  await writeDirectory(path, plan);
  for (const key of lost)
    overwrite(databaseOf(path), `<${key}>`, (bytes, at) => bytes.fill(0, at - (at % PAGE), at - (at % PAGE) + PAGE));
  return path;
}

async function salvaged(
  ...inputs: (string | Promise<string>)[]
): Promise<SalvageReport & { live: string[]; text: string }> {
  const paths = await Promise.all(inputs.map(async (input) => ({ path: await input })));
  const report = await salvage(paths, { path: join(fresh(), "out.db") });
  const { database, summary } = await backups.open(report.file);
  expect(summary).toMatchObject({ digest: "valid", damaged: false, revision: report.revision });
  const live = [...database.records.latest()].flatMap(({ key, deleted }) => (deleted ? [] : key));
  return { ...report, live, text: salvageText(report) };
}

describe("the lost revisions of a compacted database", () => {
  /** After these requests, the history is compacted, and the member loses the leaf of k8 to k11. */
  function member(requests: readonly Request[], hasWal = false, first = log): Promise<string> {
    const all = extended(first, 2, [...requests, put("later"), put("last")]);
    const compacted = extended(all, 2, [compact(43), put("end")]);
    const segments = hasWal ? [compacted.slice(first.length)] : [];
    return directory({ commits: [compacted], segments }, 8);
  }
  const older = (): Promise<string> => directory({ commits: [log.slice(0, 32)] });

  test("are taken from an older snapshot, as doubtful keys", async () => {
    expect((await salvaged(member([]))).keys).toBe(39);
    const { complete, keys, doubtfulKeys, text } = await salvaged(member([]), older());
    expect([complete, keys]).toEqual([false, 43]);
    expect(doubtfulKeys).toMatchObject(["k10", "k11", "k8", "k9"].map((key) => ({ key, doubt: "back-from-deletion" })));
    expect(text).toContain("Took the last known state of 4 keys from");
  });

  test("are complete with a snapshot that reaches the compacted revision", async () => {
    const snapshot = directory({ commits: [extended(log, 2, [remove("k9"), put("later")])] });
    const { complete, live, file } = await salvaged(member([remove("k9")]), snapshot);
    expect([complete, live.length, live.includes("k9")]).toEqual([true, 42, false]);
    expect((await salvaged(file)).complete).toBe(true);
  });

  const deletion = pb.RequestOp.create({ requestDeleteRange: remove("k9").deleteRange! });
  test.each<[string, Request]>([
    ["a deletion", remove("k9")],
    ["the deletion of a range", { deleteRange: { ...remove("k9").deleteRange!, rangeEnd: Buffer.from("k99") } }],
    ["a transaction of Kubernetes", { txn: ifUnchanged(Buffer.from("k9"), 11, deletion) }],
  ])("do not bring back a key after %s in the WAL", async (_, request) => {
    const { live } = await salvaged(member([request], true), older());
    expect([live.includes("k8"), live.includes("k9")]).toEqual([true, false]);
  });

  test.each<[string, Request[]]>([
    ["a user's deletion", [{ ...remove("k9"), header: RequestHeader.create({ username: "app" }) }]],
    [
      "a deletion during a CORRUPT alarm",
      [
        { alarm: { alarm: pb.AlarmType.CORRUPT, memberID: 2n, action: pb.AlarmRequest_AlarmAction.ACTIVATE } },
        remove("k9"),
        { alarm: { alarm: pb.AlarmType.CORRUPT, memberID: 2n, action: pb.AlarmRequest_AlarmAction.DEACTIVATE } },
      ],
    ],
  ])("do not rely on %s, which may have been refused", async (_, requests) => {
    expect((await salvaged(member(requests, true), older())).live).toContain("k9");
  });

  test("do not bring back a key whose lease was revoked", async () => {
    const leased = puts.with(9, { put: { ...puts[9]!.put!, lease: 7n } });
    const first = logOf([{ leaseGrant: { ID: 7n, TTL: 60 } }, ...leased]);
    const inputs = [member([{ leaseRevoke: { ID: 7n } }], false, first), directory({ commits: [first.slice(0, 32)] })];
    const { live } = await salvaged(...inputs);
    expect([live.includes("k8"), live.includes("k9")]).toEqual([true, false]);
  });

  test("do not bring back a key that another database shows to be deleted, in either order", async () => {
    const witness = (): Promise<string> => directory({ commits: [extended(log, 2, [remove("k9")])] });
    for (const others of [
      [older(), witness()],
      [witness(), older()],
    ]) {
      const { live } = await salvaged(member([remove("k9")]), ...others);
      expect([live.includes("k8"), live.includes("k9")]).toEqual([true, false]);
    }
  });

  test("are taken from a snapshot whose last records are lost, if earlier ones are the same", async () => {
    const { live, text } = await salvaged(member([]), directory({ commits: [log.slice(0, 12)] }));
    expect(live).toContain("k9");
    expect(text).not.toContain("Not used");
  });

  test("are not taken for a key that the database has, from a snapshot that may have gone another way", async () => {
    const forked = extended(log.slice(0, 10), 2, [put("k0", "from another history")]);
    const { doubtfulKeys, text } = await salvaged(member([]), directory({ commits: [forked] }));
    expect([doubtfulKeys, text.includes("Not used")]).toEqual([[], false]);
  });

  test("do not show a common history with a second snapshot, if they came from the first", async () => {
    const forked = extended(log.slice(0, 10), 2, [put("k0", "from another history"), put("new")]);
    const copy = (): Promise<string> => directory({ commits: [forked] });
    expect((await salvaged(member([]), copy(), copy())).doubtfulKeys).toMatchObject([{ key: "new" }]);
  });

  test("are not taken from a snapshot with nothing in common", async () => {
    const other = logOf([...Array<Request>(10).fill(put("other")), compact(11)]);
    const { keys, text } = await salvaged(member([]), directory({ commits: [other] }));
    expect([keys, text]).toEqual([39, expect.stringContaining("Not used, because nothing shows the same history")]);
  });
});

describe("a partial snapshot", () => {
  const compacted = extended(log, 2, [compact(41)]);
  const partial = (): ReturnType<typeof salvaged> => salvaged(directory({ commits: [compacted] }, 8));

  test("is known as such under any name, also in an archive", async () => {
    const { file, lostRevisions } = await partial();
    const copy = backups.file(await tar({ "renamed.db": readFileSync(file) }));
    const { verdict, rules } = await backups.check(copy);
    expect(verdict).toContain("but it is a partial salvage");
    expect(rules["partial"]?.evidence).toEqual(["Keys that were last written at revisions 10 to 13 may be missing."]);
    expect(await (await backups.open(copy)).warnings()).toEqual([
      expect.stringContaining("partial result of a salvage"),
    ]);
    const again = await salvaged(copy);
    expect(again).toMatchObject({ complete: false, lostRevisions, keys: 36 });
    expect(again.warnings[0]).toContain("is the partial result of an earlier salvage");
  });

  test("gives way to an intact member, and is completed from a damaged one", async () => {
    const { file } = await partial();
    expect(await salvaged(file, directory({ commits: [compacted] }))).toMatchObject({ complete: true, keys: 40 });
    expect(await salvaged(file, directory({ commits: [compacted] }, 24))).toMatchObject({ complete: false, keys: 40 });
  });

  test.each([
    ["snapshot 1 ", "snapshot 2 ", "has format version 2, and this release reads up to 1"],
    ['"from":10', '"from":""', "is damaged"],
    ['{"lost', '["lost', "is damaged"],
  ])("stays partial if %s in its mark becomes %s", async (before, after, message) => {
    const { file } = await partial();
    overwrite(file, before, (bytes, at) => bytes.write(after, at));
    const { complete, lostRevisions, text } = await salvaged(file);
    expect([complete, lostRevisions, text]).toEqual([false, [{ from: 1 }], expect.stringContaining(message)]);
  });

  test("differs from a complete result, which has nothing after its last page but the digest", async () => {
    const { database } = await backups.open((await salvaged(directory({ commits: [log] }))).file);
    expect([database.partial, database.fileBytes - database.bytes]).toEqual([undefined, 32]);
  });
});

describe("files beside the data", () => {
  const segments = [log.slice(0, 20), log.slice(20)];

  test("are named with a command that reads them, and the verdict does not rule out later writes", async () => {
    const [path, old] = [await directory({ segments: [logOf([put("new")])] }), await directory({ commits: [log] })];
    copyFileSync(databaseOf(old), `${databaseOf(path)}.bak`);
    renameSync(join(old, "member"), join(path, "member.bak"));
    const { verdict, unusedFiles, next, file } = await salvaged(path);
    expect(verdict).toBe(
      "Exact up to revision 2: 1 key. Files beside the data were not read, and may have other writes.",
    );
    expect(unusedFiles).toEqual([`${path}/member.bak`, `${databaseOf(path)}.bak`]);
    expect(next[0]!.command).toBe(`quorum-lab salvage ${path}/member.bak -o ${file.replace(/\.db$/, "-other1.db")}`);
    for (const other of unusedFiles) expect((await salvaged(other)).keys).toBe(40);
  });

  test("are not listed if they are read: another input, or the newest .snap.db file", async () => {
    const [path, other] = [await directory({ segments }), await directory({ commits: [log] })];
    const copies = ["db.bak", "0000000000000001.snap.db", "0000000000000002.snap.db"].map((name) =>
      join(path, "member/snap", name),
    );
    for (const copy of copies) copyFileSync(databaseOf(other), copy);
    expect((await salvaged(path, copies[0]!)).unusedFiles).toEqual([copies[1]]);
  });

  test.each([0, 1])("a .wal.broken file stands in for its segment, from segment %i on", async (first) => {
    const path = await directory({ commits: [log.slice(0, 8)], segments });
    for (const segment of segmentsOf(path).slice(first)) renameSync(segment, `${segment}.broken`);
    const files = [databaseOf(path), ...segmentsOf(path)].map(
      (file) => [file.slice(path.length + 1), readFileSync(file)] as const,
    );
    for (const input of [path, backups.file(await tar(Object.fromEntries(files)))])
      expect((await salvaged(input)).text).toMatch(
        /^Exact up to revision 41: 40 keys\. The files show no[^]*Read \S+\.wal\.broken as/,
      );
  });

  test("a .wal.broken file is only named if its segment exists, or if etcd has written on without it", async () => {
    const other = await directory({ segments });
    for (const at of [0, 1]) {
      const path = await directory({ segments: [extended(segments[0]!, 3, [put("since")])] });
      const broken = `${segmentsOf(other)[at]!.replace(other, path)}.broken`;
      copyFileSync(segmentsOf(other)[at]!, broken);
      const { keys, unusedFiles, next } = await salvaged(path);
      expect([keys, unusedFiles]).toEqual([19, [broken]]);
      expect(next[0]!.text).toContain("To use an unread WAL file");
      if (at > 0) continue;
      renameSync(broken, broken.replace(/\.broken$/, ""));
      expect(await salvaged(path)).toMatchObject({ complete: true, keys: 18, unusedFiles: [] });
    }
  });
});

test("an archive of other files is refused as such", async () => {
  await expect(salvaged(backups.file(await tar({ "sos/a.txt": "a" })))).rejects.toThrow(
    "has no data directory of etcd (member/snap/db or member/wal), and no snapshot",
  );
});
