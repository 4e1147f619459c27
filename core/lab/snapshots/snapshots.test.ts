import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, it, onTestFinished, vi } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { createLab, type Lab } from "../lab.ts";
import type { LabOptions } from "../startup/lab-options.ts";
import { fakeMembers } from "../testing/fake-members.ts";

async function openLab(programs: LabOptions["programs"] = {}): Promise<Lab> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-snapshots-"));
  const lab = await createLab({
    directory,
    name: "lab",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers().spawn,
    etcdProgram: "/nowhere/etcd",
    programs,
  });
  onTestFinished(() => lab.close().then(() => rmSync(directory, { recursive: true })));
  return lab;
}

it("saving replaces no file, and lists the snapshot whatever its name", async () => {
  const database = gunzipSync(readFileSync(join(import.meta.dirname, "../../../test/backup/fixtures/plain.db.gz")));
  const lab = await openLab({
    async etcdctl({ argv, path }) {
      if (argv[0] === "snapshot") writeFileSync(path(argv[2]!), database);
      return 0;
    },
  });
  const { files } = lab.machine("m1");
  writeFileSync(files.real("/root/backup.db"), "earlier");
  writeFileSync(files.real("/root/snapshot.txt"), "a note");
  await expect(lab.snapshots.save({ host: "m1", path: "/root/backup.db" })).rejects.toThrow(
    "backup.db already exists on m1",
  );
  expect(readFileSync(files.real("/root/backup.db"), "utf8")).toBe("earlier");
  expect(await lab.snapshots.save({ host: "m1", path: "/opt/../root/backup.txt" })).toMatchObject({
    path: "/root/backup.txt",
  });
  for (const path of ["/root/backup.part", "/var/lib/etcd/member/wal/backup.db", "/data/member/snap/backup.db"])
    await expect(lab.snapshots.save({ host: "m1", path })).rejects.toThrow("would not be listed");
  const twice = await Promise.allSettled([1, 2].map(() => lab.snapshots.save({ host: "m1", path: "/root/twice.db" })));
  expect(twice.map(({ status }) => status)).toEqual(["fulfilled", "rejected"]);
  const listed = (await lab.snapshots.list()).snapshots.map(({ path }) => path);
  expect(listed.sort()).toEqual(["/root/backup.db", "/root/backup.txt", "/root/twice.db"]);
});

it("a canceled save interrupts etcdctl, and can be repeated", async () => {
  let saves = 0;
  const lab = await openLab({
    async etcdctl({ argv, path, signal }) {
      if (argv[0] !== "snapshot") return 0;
      if (++saves === 1) return once(signal, "abort").then(() => 5);
      writeFileSync(path(argv[2]!), "");
      return 0;
    },
  });
  const side = { host: "m1", path: "/opt/backup.db" };
  const refused = expect(lab.execute("snapshots.save", side)).rejects.toThrow("saving the snapshot was canceled");
  await expect.poll(() => saves).toBe(1);
  await lab.execute("snapshots.cancel", side);
  await refused;
  expect(await lab.execute("snapshots.save", side)).toMatchObject({ path: side.path });
});

it("a file that is still being read when the hosts are rescanned is still verified", async () => {
  const lab = await openLab();
  let finish!: () => void;
  const held = new Promise<void>((resolve) => (finish = resolve));
  const open = nodeDisk.open.bind(nodeDisk);
  const slow = vi.spyOn(nodeDisk, "open").mockImplementation((...args) => held.then(() => open(...args)));
  onTestFinished(() => slow.mockRestore());
  writeFileSync(lab.machine("m1").files.real("/root/large.db"), "");
  const state = async () => (await lab.snapshots.list()).snapshots[0]?.state;
  expect([await state(), await state()]).toEqual(["checking", "checking"]);
  finish();
  await expect.poll(state, { timeout: 20_000 }).toBe("damaged");
});
