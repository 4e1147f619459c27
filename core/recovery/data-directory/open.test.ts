import { linkSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, test } from "vitest";
import { tar, zip } from "../backup/testing/containers.ts";
import { TestInputs } from "../backup/testing/inputs.ts";
import { FILES_MAX } from "../etcd-files/input/members.ts";
import { openDataDirectories } from "./open.ts";

const inputs = new TestInputs();
afterAll(() => inputs.close());

const STEM = "0000000000000000-0000000000000000";
const member = (at: string): Record<string, string> => ({
  [`${at}/snap/db`]: "",
  [`${at}/snap/${STEM}.snap`]: "",
  [`${at}/wal/${STEM}.wal`]: "",
});

/** @returns for each member its name and its numbers of databases, .snap files and WAL files; then the problems */
async function found(input: string | Buffer, name = "in"): Promise<string[]> {
  const path = typeof input === "string" ? input : inputs.backups.file(input);
  const opened = await openDataDirectories(path, { name, temporaryDirectory: inputs.temporaryDirectory });
  opened.close();
  inputs.expectNoCopy();
  const members = opened.members.map(
    (one) => `${one.name} ${Number(one.database !== undefined)} ${one.snapshots.size} ${one.segments.size}`,
  );
  return [...members, ...opened.problems];
}

test.each([".", "a", "a/", "a/member", "a/member/snap", "a/member/wal"])(
  "a data directory is found from %s",
  async (given) => {
    const root = inputs.directory({ ...member("a/member"), ...member("a/member.old") });
    expect(await found(join(root, given), given)).toEqual(["a 1 1 1"]);
  },
);

test("several are found whatever they lack, also in archives", async () => {
  const files = { ...member("a/member"), "b/member/snap/db": "", [`c/member/wal/${STEM}.wal`]: "", "d/log": "" };
  for (const input of [inputs.directory(files), gzipSync(await tar(files)), zip(files)])
    expect(await found(input)).toEqual(["in/a 1 1 1", "in/b 1 0 0", "in/c 0 0 1"]);
});

test("a link to the WAL is followed", async () => {
  const root = inputs.directory({ "a/member/snap/db": "", [`disk/${STEM}.wal`]: "" });
  symlinkSync(join(root, "disk"), join(root, "a/member/wal"));
  expect(await found(join(root, "a"))).toEqual(["in 1 0 1"]);
});

test("a separate WAL is joined only if its owner is clear", async () => {
  const files = { "a/member/snap/db": "", [`x/${STEM}.wal`]: "" };
  expect(await found(inputs.directory(files))).toEqual(["in/a 1 0 1"]);
  expect(await found(inputs.directory({ ...files, "b/member/snap/db": "" }))).toHaveLength(3);
  expect(await found(inputs.directory({ "member/snap/db": "", [`wal/${STEM}.wal`]: "" }))).toEqual(["in 1 0 1"]);
});

test("other input has none, and what cannot be read is named", async () => {
  expect(await found(Buffer.from("a log"))).toEqual([]);
  const archive = await tar({ "member/snap/db": "x".repeat(5000) });
  expect(await found(archive.subarray(0, 2000))).toEqual(["in 1 0 0", expect.stringMatching(/^in: /)]);
  await expect(found(zip(member("member"), { flags: 1 }))).rejects.toThrow(/^in: .* zip password/);
  await expect(found(join(inputs.temporaryDirectory, "absent"))).rejects.toThrow(/^in: .*no such file/);
});

async function unusedOf(path: string, name: string): Promise<(readonly string[])[]> {
  const opened = await openDataDirectories(path, { name, temporaryDirectory: inputs.temporaryDirectory });
  opened.close();
  return opened.members.map(({ unused }) => unused);
}

const SET_ASIDE = ["snap.old/db", "snap/0000000000000009.snap.db", "snap/db.bak", `wal/${STEM}.wal.broken`];
const withCopies = {
  ...member("etcd/member"),
  ...Object.fromEntries([...SET_ASIDE, "wal/0.tmp", "snap/db.tmp.123"].map((file) => [`etcd/member/${file}`, ""])),
};

test.each(["etcd", "etcd/member", "etcd/member/snap"])(
  "copies that were set aside are listed from %s",
  async (given) => {
    const others = ["etcd/member.bak", "etcd/member.old-1", "etcd-old-17/member", "etcd-events/member"];
    const root = inputs.directory(Object.assign({}, withCopies, ...others.map(member)));
    expect(await unusedOf(join(root, given), given)).toEqual([
      ["etcd-old-17", "etcd/member.bak", "etcd/member.old-1", ...SET_ASIDE.map((file) => `etcd/member/${file}`)],
    ]);
  },
);

test("an archive's copies are listed with their own member, unless they are read as members", async () => {
  const archive = inputs.backups.file(
    await tar({ ...withCopies, ...member("etcd/member.bak"), ...member("m2/member") }),
  );
  expect(await unusedOf(archive, "in")).toEqual([[], SET_ASIDE.map((file) => `in/etcd/member/${file}`), []]);
});

test("after too many files, an archive's members are still found, and a directory says that it was not searched", async () => {
  const header = (await tar({ empty: "" })).subarray(0, 512);
  const archive = Buffer.concat([...Array<Buffer>(FILES_MAX + 1).fill(header), await tar(member("z/member"))]);
  expect(await found(archive)).toEqual(["in/z 1 1 1"]);
  const root = inputs.directory({ ...member("a/member"), "many/file": "", ...member("z/member") });
  for (let at = 0; at < FILES_MAX; at++) linkSync(join(root, "many/file"), join(root, `many/${at}`));
  expect(await found(root)).toEqual(["in/a 1 1 1", expect.stringMatching(/^in: not all of it .* 20,000 files/)]);
});
