import { readdirSync, readFileSync, rmSync, truncateSync, utimesSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { PutRequest, RangeRequest, RequestOp, TxnRequest } from "../../../base/proto/gen/etcdserverpb.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { Wal } from "../../../etcd/wal/wal.ts";
import { fixtureBytes } from "../../backup/testing/backups.ts";
import { tar, zip } from "../../backup/testing/containers.ts";
import { TestInputs } from "../../backup/testing/inputs.ts";

const inputs = new TestInputs();
afterAll(() => inputs.close());

const database = fixtureBytes("encrypted").subarray(0, 40_960);

describe("a directory", () => {
  const root = inputs.directory({ "etcd/member/snap/db": database, "etcd/member/snap/1.snap.db": database, a: "a" });

  test.each([
    ["", "etcd/member/snap/db"],
    ["etcd", "member/snap/db"],
    ["etcd/member", "snap/db"],
    ["etcd/member/snap", "db"],
  ])("a data directory is found from '%s'", async (given, entry) => {
    expect(await inputs.read(join(root, given))).toMatchObject({
      databasePath: join(root, "etcd/member/snap/db"),
      file: { kind: "data-directory", entry, bytes: database.length },
    });
  });

  test("OpenShift's has a snapshot and an archive of resources", async () => {
    const resources = gzipSync(await tar({ "static-pod-resources/config": "a" }));
    const files = { "snapshot_1.db": database, "static_kuberesources_1.tar.gz": resources };
    expect(await inputs.read(inputs.directory(files))).toMatchObject({
      file: { entry: "snapshot_1.db" },
      producer: "OpenShift",
      otherEntries: ["static_kuberesources_1.tar.gz", "static_kuberesources_1.tar.gz/static-pod-resources/config"],
    });
  });

  test("that of kOps has a compressed snapshot and its metadata", async () => {
    const files = { "main/1/etcd.backup.gz": gzipSync(database), "main/1/_etcd_backup.meta": "{}" };
    const input = await inputs.read(inputs.directory(files));
    expect(input).toMatchObject({ file: { entry: "main/1/etcd.backup.gz", containers: ["gzip"] }, producer: "kOps" });
    expect(input.database.equals(database)).toBe(true);
  });

  test("several backups are named, the newest first", async () => {
    const path = inputs.directory({ a: database, b: zip({ b: database }), "c/member/snap/db": database, d: "d" });
    for (const [time, name] of ["a", "c/member/snap/db", "b"].entries()) utimesSync(join(path, name), time, time);
    expect(await inputs.refusal(path)).toBe(
      "invalid: NAME: it contains 3 backups. Name one (newest first): b, c, a. " +
        "To find the newest one that will restore, run `quorum-lab backup check` on the directory.",
    );
  });

  test("without a database, what it holds is explained", async () => {
    expect(await inputs.refusal(inputs.directory({ "db/state.db": "SQLite format 3\0" }))).toMatch(
      /^unsupported: NAME: db\/state.db is a SQLite database/,
    );
    expect(await inputs.refusal(inputs.directory({ "member/snap/db": "" }))).toMatch(/NAME: member\/snap\/db is empty/);
    expect(await inputs.refusal(inputs.directory({}))).toMatch(/^unrecognized: NAME: the directory is not/);
  });
});

describe("the WAL", () => {
  const put = PutRequest.create({ key: Buffer.from("a"), value: Buffer.alloc(300, 1) });
  const request = (fields: Partial<InternalRaftRequest>): Partial<Entry> => ({
    data: InternalRaftRequest.encode(InternalRaftRequest.create(fields)),
  });
  const txn = (operation: Partial<RequestOp>): Partial<Entry> =>
    request({ txn: TxnRequest.create({ success: [RequestOp.create(operation)] }) });
  const puts = Array.from({ length: 40 }, (_, at) => ({ index: at + 1, ...request({ put }) }));

  /** Entries up to `commit` are committed. @returns the directory, and the paths of its segments */
  async function dataDirectory(entries: readonly Partial<Entry>[], commit = 40): Promise<[string, string[]]> {
    const root = inputs.directory({ "member/snap/db": database });
    const directory = join(root, "member/wal");
    const wal = await Wal.create(nodeDisk, directory, undefined, { segmentBytes: 4096 });
    for (const entry of entries) {
      const state = { term: 1, vote: 0n, commit: Math.min(commit, entry.index!) };
      await wal.save(state, [Entry.create({ term: 1, ...entry })]);
    }
    await wal.close();
    return [
      root,
      readdirSync(directory)
        .sort()
        .map((name) => join(directory, name))
        .filter((path) => path.endsWith(".wal")),
    ];
  }

  async function walAfter(input: string | Buffer, appliedIndex: number): Promise<unknown> {
    const opened = await inputs.open(input);
    return opened.walAfter(appliedIndex).finally(() => opened.close());
  }

  test("only writes after the applied index count", async () => {
    const entries = [
      request({ put }),
      request({ put }),
      {},
      { type: EntryType.EntryConfChange, data: Buffer.of(8, 1) },
      { data: Buffer.from("\x08\x01\x12\x03PUT\x1a\x02/0") },
      txn({ requestRange: RangeRequest.create() }),
      txn({ requestPut: put }),
    ];
    const [root] = await dataDirectory(entries.map((entry, at) => ({ ...entry, index: at + 1 })));
    expect(await walAfter(root, 1)).toEqual({ writes: 2, problem: "" });
    expect(await walAfter(join(root, "member/snap"), 7)).toEqual({ writes: 0, problem: "" });
  });

  test("entries that a new leader replaced do not count", async () => {
    const [root] = await dataDirectory([...puts.slice(0, 5), { index: 3, term: 2 }], 2);
    expect(await walAfter(root, 0)).toEqual({ writes: 2, problem: "" });
  });

  test("it is read across segments, also in an archive", async () => {
    const [root, segments] = await dataDirectory(puts);
    expect(segments.length).toBeGreaterThan(2);
    const files = segments.reverse().map((path) => [`etcd/member/wal/${path.slice(-37)}`, readFileSync(path)] as const);
    const archive = gzipSync(await tar({ ...Object.fromEntries(files), "etcd/member/snap/db": database }));
    for (const input of [root, archive]) expect(await walAfter(input, 5)).toEqual({ writes: 35, problem: "" });
  });

  test("a torn last record is no problem", async () => {
    const [root, [segment]] = await dataDirectory(puts.slice(0, 3));
    truncateSync(segment!, readFileSync(segment!).lastIndexOf(put.value));
    expect(await walAfter(root, 0)).toEqual({ writes: 2, problem: "" });
  });

  test("corruption and missing segments are reported", async () => {
    const [root, segments] = await dataDirectory(puts);
    const bytes = readFileSync(segments[0]!);
    writeFileSync(segments[0]!, bytes.fill(2, bytes.indexOf(put.value), bytes.indexOf(put.value) + 1));
    expect(await walAfter(root, 0)).toMatchObject({
      problem: expect.stringMatching(/^0+-0+\.wal is corrupt at offset/),
    });
    rmSync(segments[1]!);
    expect(await walAfter(root, 0)).toMatchObject({
      problem: expect.stringMatching(/^the segment before .* is missing/),
    });
    rmSync(segments[0]!);
    expect(await walAfter(root, 0)).toMatchObject({ problem: expect.stringMatching(/^entries 1 to \d+ are missing/) });
  });

  test("there may be none", async () => {
    expect(await walAfter(inputs.directory({ "member/snap/db": database }), 0)).toBeUndefined();
    expect(await walAfter(database, 0)).toBeUndefined();
  });
});
