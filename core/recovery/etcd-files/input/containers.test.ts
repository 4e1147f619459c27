import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { deflateSync, gzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import { fixtureBytes } from "../../backup/testing/backups.ts";
import { tar, zip, zstd } from "../../backup/testing/containers.ts";
import { TestInputs } from "../../backup/testing/inputs.ts";

const inputs = new TestInputs();
afterAll(() => inputs.close());

const snapshot = fixtureBytes("encrypted");
const gzip = (bytes: Buffer): Buffer => gzipSync(bytes, { level: 1 });
const gzipped = gzip(snapshot);
const halves = [snapshot.subarray(0, 300_001), snapshot.subarray(300_001)];
const cut = (bytes: Buffer): Buffer => bytes.subarray(0, Math.floor(bytes.length * 0.7));
const resources = gzip(await tar({ "static-pod-resources/etcd-pod-3/etcd-pod.yaml": "kind: Pod" }));

function flipped(bytes: Buffer, at: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[at < 0 ? copy.length + at : at]! ^= 0x04;
  return copy;
}

describe("a database without a container", () => {
  test("is read in place", async () => {
    const path = inputs.backups.file(snapshot, "misnamed.tar.gz");
    expect(await inputs.read(path)).toMatchObject({
      databasePath: path,
      file: { name: "NAME", bytes: snapshot.length, kind: "snapshot", containers: [], entry: "" },
    });
    expect((await inputs.read(snapshot.subarray(0, -32))).file.kind).toBe("database");
  });

  test.each([
    ["one meta page", 4096],
    ["both meta pages", 8192],
    ["its first 400 kB", 400_000],
  ])("is recognized without %s", async (_, bytes) => {
    const damaged = Buffer.from(snapshot).fill(Buffer.from("789c", "hex"), 0, bytes);
    expect((await inputs.read(damaged)).database.equals(damaged)).toBe(true);
  });

  test("is recognized when it is truncated, or damaged and compressed", async () => {
    expect((await inputs.read(snapshot.subarray(0, 100))).database).toHaveLength(100);
    expect((await inputs.read(gzip(Buffer.from(snapshot).fill(0, 0, 8192)))).database).toHaveLength(snapshot.length);
  });
});

describe("containers", async () => {
  const skippable = Buffer.from("502a4d180400000000000000", "hex");
  const k3s = "etcd-snapshot-server-1-1767225600";
  const rke1 = { "/backup/nightly": snapshot, "/etc/kubernetes/nightly.rkestate": "{}" };
  const k0s = { "etcd-snapshot.db": snapshot, "k0s.yaml": "", "pki/ca.key": "key", "images/a.tar": cut(resources) };
  const openShift = { "b/snapshot_1.db": snapshot, "b/static_kuberesources_1.tar.gz": resources };
  const link = { type: "symlink", linkname: "a.db" } as const;

  test.each<[string, Buffer, string, string, string?]>([
    ["gzip, as kOps and Gardener write it", gzipped, "gzip", ""],
    ["gzip of several members", Buffer.concat(halves.map(gzip)), "gzip", ""],
    ["gzip padded with zeros", Buffer.concat([gzipped, Buffer.alloc(100_000)]), "gzip", ""],
    ["zlib", deflateSync(snapshot), "zlib", ""],
    ["zstd of several frames", Buffer.concat(halves.flatMap((half) => [skippable, zstd(half)])), "zstd", ""],
    ["the zip of K3s", zip({ [k3s]: snapshot }), "zip", k3s, "K3s or RKE2"],
    ["the zip of RKE1", zip(rke1), "zip", "/backup/nightly", "RKE1"],
    ["zip64", zip({ a: snapshot }, { zip64: true }), "zip", "a"],
    ["a stored zip", zip({ a: snapshot }, { method: 0, flags: 0 }), "zip", "a"],
    ["a zip with a link", zip({ link: snapshot, a: snapshot }, { modes: { link: 0o120777 } }), "zip", "a"],
    ["tar with a link", await tar({ latest: "", "./a.db": snapshot }, { latest: link }), "tar", "a.db"],
    ["tar with a path outside", await tar({ "../../a": snapshot }), "tar", "../../a"],
    ["the tar.gz of k0s", gzip(await tar(k0s)), "gzip tar", "etcd-snapshot.db", "k0s"],
    ["a tar of an OpenShift backup", await tar(openShift), "tar", "b/snapshot_1.db", "OpenShift"],
    ["a zip in a tar.zst", zstd(await tar({ "a.zip": zip({ b: gzipped }) })), "zstd tar zip gzip", "a.zip/b"],
    ["a tar in a tar", await tar({ a: await tar({ b: snapshot }), c: "c" }), "tar tar", "a/b"],
  ])("%s", async (_, bytes, containers, entry, producer = "") => {
    const input = await inputs.read(bytes);
    expect(input.database.equals(snapshot)).toBe(true);
    expect(input.file).toMatchObject({
      kind: "snapshot",
      bytes: bytes.length,
      containers: containers.split(" "),
      entry,
    });
    expect([input.producer, input.problems]).toEqual([producer, []]);
  });

  test("nothing is written to the path that an entry names", async () => {
    const target = join(inputs.backups.directory, "outside");
    for (const archive of [zip({ [target]: snapshot }), await tar({ [target]: snapshot, "../../outside": "x" })]) {
      expect((await inputs.read(archive)).database.equals(snapshot)).toBe(true);
      expect(existsSync(target)).toBe(false);
    }
  });

  test("the other files are listed, without those of macOS", async () => {
    const files = { "pki/ca.key": "key", "pki/": "", a: snapshot, "__MACOSX/._a": "attributes" };
    expect((await inputs.read(zip(files))).otherEntries).toEqual(["pki/ca.key"]);
  });

  test.each([
    ["before", ["1.snap.db", "2.snap.db", "db"]],
    ["after", ["db", "1.snap.db", "db.tmp.123"]],
  ])("member/snap/db is preferred to the snapshots %s it", async (_, names) => {
    const files = names.map((name) => [`member/snap/${name}`, name === "db" ? snapshot : cut(snapshot)] as const);
    const { file, database } = await inputs.read(await tar(Object.fromEntries(files)));
    expect(file).toMatchObject({ kind: "data-directory", entry: "member/snap/db" });
    expect(database.equals(snapshot)).toBe(true);
  });

  test("a snapshot that stands in for an unreadable member/snap/db is reported", async () => {
    const { problems } = await inputs.read(await tar({ "snap/1.snap.db": snapshot, "snap/db": "" }));
    expect(problems).toEqual(["snap/db cannot be read, so snap/1.snap.db was used instead"]);
  });

  test("several databases are listed", async () => {
    expect(await inputs.refusal(await tar({ "a.db": snapshot, "b.gz": gzipped }))).toBe(
      "invalid: NAME: it contains several databases: a.db, b.gz. Unpack it, and name one of them.",
    );
  });
});

describe("damaged containers", async () => {
  const archive = await tar({ a: snapshot, b: "b" });
  const secondHeader = 512 + Math.ceil(snapshot.length / 512) * 512;
  const noDirectory = "the zip archive is truncated or corrupt: its central directory cannot be read";

  test.each<[string, Buffer, string[]]>([
    ["gzip", gzipped, ["the gzip data is truncated"]],
    ["zlib", deflateSync(snapshot), ["the zlib data is truncated"]],
    ["zstd", zstd(snapshot), ["the zstd data is truncated"]],
    ["tar.gz", gzip(archive), ["the gzip data is truncated", "the tar archive is truncated"]],
    ["zip", zip({ notes: "first", a: snapshot }), [noDirectory, "the zip data is truncated"]],
    ["stored zip", zip({ notes: "first", a: snapshot }, { method: 0, flags: 0 }), [noDirectory]],
  ])("a truncated %s yields its beginning", async (_, bytes, problems) => {
    const input = await inputs.read(cut(bytes));
    expect(input.problems).toEqual(problems);
    expect(input.database.length).toBeGreaterThan(snapshot.length / 3);
    expect(input.database.equals(snapshot.subarray(0, input.database.length))).toBe(true);
  });

  test.each([1000, 300_000, 1024 * 1024 + 1])("a tar that ends at %i yields every byte", async (bytes) => {
    const { database, problems } = await inputs.read(archive.subarray(0, bytes));
    expect(database.equals(snapshot.subarray(0, bytes - 512))).toBe(true);
    expect(problems).toEqual(["the tar archive is truncated"]);
  });

  const zipped = zip({ a: snapshot });
  const zip64 = zip({ a: snapshot }, { zip64: true });
  test.each<[string, Buffer]>([
    ["the gzip data does not match its checksum", flipped(gzipped, -6)],
    ["the gzip data is corrupt (incorrect header check)", Buffer.concat([gzipped, Buffer.from("\r\n")])],
    ["the zip data does not match its checksum", flipped(zipped, zipped.lastIndexOf("PK\x01\x02") + 16)],
    [noDirectory, flipped(zip64, zip64.lastIndexOf("PK\x06\x07") + 15)],
    ["the zstd data is corrupt", Buffer.concat([zstd(snapshot), Buffer.from("not a frame")])],
    ["the tar archive has a corrupt header", flipped(archive, secondHeader)],
    ["the tar archive is truncated", archive.subarray(0, secondHeader + 50)],
  ])("the whole database is kept, though %s", async (problem, bytes) => {
    const { database, problems } = await inputs.read(bytes);
    expect(problems).toEqual([problem]);
    expect(database.equals(snapshot)).toBe(true);
  });

  test("one that ends before its database is called damaged", async () => {
    expect(await inputs.refusal(gzipped.subarray(0, 12))).toBe(
      "damaged: NAME: the gzip data is truncated, and no database is in the part that can be unpacked.",
    );
    expect(await inputs.refusal(zipped.subarray(0, 20))).toMatch(/^damaged: NAME: the zip archive is truncated/);
  });
});

describe.skipIf(spawnSync("zstd", ["--version"]).status !== 0)("with the zstd program", () => {
  const compressed = (): Buffer => spawnSync("zstd", ["--check"], { input: snapshot }).stdout;

  test("its output is read", async () => {
    expect((await inputs.read(compressed())).database.equals(snapshot)).toBe(true);
  });

  test("a wrong checksum is reported", async () => {
    const { database, problems } = await inputs.read(flipped(compressed(), -1));
    expect(problems).toEqual(["the zstd data does not match its checksum"]);
    expect(database.equals(snapshot)).toBe(true);
  });
});
