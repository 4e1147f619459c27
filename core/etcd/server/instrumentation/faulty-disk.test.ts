/** Tests the injected disk faults. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { noDiskFault } from "../../../base/probe/faults.ts";
import { FaultyDisk } from "./faulty-disk.ts";

describe("a disk with faults", () => {
  let directory: string;
  let disk: FaultyDisk;
  beforeEach(async () => {
    directory = await mkdtemp(join(tmpdir(), "faulty-disk-"));
    disk = new FaultyDisk(nodeDisk, nodeClock);
  });
  afterEach(() => rm(directory, { recursive: true }));

  it("a full disk allows overwrites but no new data, even in allocated space", async () => {
    const file = await disk.open(join(directory, "a"), "create");
    await file.allocate(4096);
    await file.write([Buffer.alloc(100)], 0);
    disk.setFault({ ...noDiskFault, full: true });
    await file.write([Buffer.alloc(100)], 0);
    await expect(file.write([Buffer.alloc(101)], 0)).rejects.toMatchObject({ code: "ENOSPC", operation: "write" });
    await expect(file.allocate(8192)).rejects.toMatchObject({ code: "ENOSPC" });
    await file.close();
    await disk.rename(join(directory, "a"), join(directory, "b"));
    const again = await disk.open(join(directory, "b"), "write");
    await expect(again.write([Buffer.alloc(1)], 100)).rejects.toMatchObject({ code: "ENOSPC" });
    disk.setFault(noDiskFault);
    await again.write([Buffer.alloc(1)], 100);
    await again.close();
  });
  it("failing and slow fsync affect files and directories", async () => {
    const file = await disk.open(join(directory, "a"), "create");
    disk.setFault({ ...noDiskFault, fsyncFails: true });
    await expect(file.datasync()).rejects.toMatchObject({ code: "EIO" });
    await expect(disk.syncDirectory(directory)).rejects.toMatchObject({ code: "EIO" });
    disk.setFault(noDiskFault);
    await file.datasync();
    await file.close();
  });
});
