import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../base/platform/node/clock.ts";
import { statSync } from "../base/platform/permissions/fs.ts";
import { FileFaults } from "./faults/file-faults.ts";
import { createLab, type Lab } from "./lab.ts";
import { fakeMembers } from "./testing/fake-members.ts";

let directory: string;
const open = (): Promise<Lab> =>
  createLab({
    directory,
    name: "lab",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers().spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
const read = (name: string): string => readFileSync(join(directory, name), "utf8");

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), "quorum-side-files-"));
  const lab = await open();
  const host = lab.hosts[0]!;
  mkdirSync(host.files.real("/var/lib/etcd/member"), { recursive: true });
  host.journal.add("cron", 1, "kept");
  await new FileFaults(directory, Date.now).damage(host, "data-deleted");
  await lab.close();
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

describe.each(["journal/m1.jsonl", "owners/m1.jsonl", "file-faults.json"])("%s", (name) => {
  it("from a later release is rejected by name, and the lab is left unchanged", async () => {
    writeFileSync(join(directory, name), read(name).replace(/(?<="version": ?)1/, "2"));
    const before = [read(name), read("lab.json")];
    await expect(open()).rejects.toThrow(
      `${join(directory, name)} was written by a later release of Quorum Lab: its format version is 2`,
    );
    expect([read(name), read("lab.json")]).toEqual(before);
  });

  it("opens without a version, as earlier releases wrote it", async () => {
    writeFileSync(join(directory, name), read(name).replace(/\{"version":1\}|"version": ?1,/, ""));
    expect(read(name)).not.toContain('"version"');
    const lab = await open();
    const host = lab.hosts[0]!;
    const found = [
      host.journal.last("cron")?.text,
      statSync(host.files.real("/tmp")).mode & 0o7777,
      new FileFaults(directory, Date.now).list().length,
    ];
    await lab.close();
    expect(found).toEqual(["kept", 0o1777, 1]);
  });
});
