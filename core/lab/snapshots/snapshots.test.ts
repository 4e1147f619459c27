import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { createLab } from "../lab.ts";
import { fakeMembers } from "../testing/fake-members.ts";

it("a file that is still being read when the hosts are rescanned is still verified", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-snapshots-"));
  const lab = await createLab({
    directory,
    name: "lab",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: fakeMembers().spawn,
    etcdProgram: "/nowhere/etcd",
    programs: {},
  });
  onTestFinished(() => lab.close().then(() => rmSync(directory, { recursive: true })));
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
