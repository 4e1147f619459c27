/** Tests how a member opens its data directory. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { seededRandom } from "../../../base/platform/random.ts";
import { SimulatedDisk } from "../../../base/platform/simulated-disk.ts";
import { ConfState, Entry } from "../../../base/proto/gen/raftpb.ts";
import { openBackend } from "../../backend/open-backend.ts";
import { Wal } from "../../wal/wal.ts";
import { CONSISTENT_INDEX_KEY } from "./meta-bucket.ts";
import { silentLog } from "../log.ts";
import { openFiles, openWal } from "./data-directory.ts";

it("an inaccessible data directory is reported with etcd's error message", async () => {
  const directory = mkdtempSync(join(tmpdir(), "quorum-files-"));
  try {
    const file = join(directory, "file");
    writeFileSync(file, "");
    const dataDir = join(file, "d");
    const opened = openFiles(
      nodeDisk,
      nodeClock,
      { version: "3.7.4", dataDir, walDir: undefined, backend: {}, stop: undefined },
      silentLog,
    );
    await expect(opened).rejects.toMatchObject({
      code: "ENOTDIR",
      message: `cannot access data directory: mkdir ${dataDir}: not a directory`,
    });
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
});

it("a database that a killed member had just moved into place survives a power failure", async () => {
  const key = Buffer.from("which");
  for (let seed = 1; seed <= 8; seed++) {
    const disk = new SimulatedDisk(seededRandom(seed), { strictNames: true });
    const open = () =>
      openFiles(
        disk,
        nodeClock,
        { version: "3.7.4", dataDir: "/d", walDir: undefined, backend: {}, stop: undefined },
        silentLog,
      );
    await disk.makeDirectory("/d/member/snap");
    for (const name of ["db", "successor"]) {
      const backend = await openBackend(disk, nodeClock, `/d/member/snap/${name}`);
      backend.put("meta", key, Buffer.from(name));
      backend.put("meta", Buffer.from("storageVersion"), Buffer.from("3.7.0"));
      await backend.close();
    }
    await disk.syncDirectory("/d/member/snap");
    await disk.rename("/d/member/snap/successor", "/d/member/snap/db");
    disk.kill();
    await open();
    disk.crash();
    expect((await open()).backend.get("meta", key)?.toString()).toBe("successor");
  }
});

it("reads from the leader's snapshot if an old release logged the member's own snapshot after it", async () => {
  const disk = new SimulatedDisk(seededRandom(1));
  await disk.makeDirectory("/d/member/snap");
  const backend = await openBackend(disk, nodeClock, "/d/member/snap/db");
  backend.put("meta", CONSISTENT_INDEX_KEY, Buffer.from([0, 0, 0, 0, 0, 0, 0, 213]));
  await backend.close();
  const wal = await Wal.create(disk, "/d/member/wal", undefined);
  for (const index of [213, 160])
    await wal.saveSnapshot({ index, term: 2, confState: ConfState.create({ voters: [1n] }) });
  await wal.save({ term: 2, vote: 0n, commit: 213 }, [Entry.create({ index: 214, term: 2 })]);
  await wal.close();
  const { snapshot } = await openFiles(
    disk,
    nodeClock,
    { version: "3.7.4", dataDir: "/d", walDir: undefined, backend: {}, stop: undefined },
    silentLog,
  );
  const { contents } = await openWal(disk, "/d/member/wal", snapshot, {}, silentLog);
  expect([snapshot?.metadata.index, contents.entries.map(({ index }) => index)]).toEqual([213, [214]]);
});
