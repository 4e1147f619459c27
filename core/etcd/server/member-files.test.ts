import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { nodeClock } from "../../ground/platform/node/clock.ts";
import { nodeDisk } from "../../ground/platform/node/disk.ts";
import { silentLog } from "./log.ts";
import { openFiles } from "./member-files.ts";

it("a data-dir that cannot be had is told in etcd's words", async () => {
  const folder = mkdtempSync(join(tmpdir(), "quorum-files-"));
  try {
    const file = join(folder, "file");
    writeFileSync(file, "");
    const dataDir = join(file, "d");
    const opened = openFiles(nodeDisk, nodeClock, { version: "3.7.4", dataDir, walDir: undefined, backend: {}, stop: undefined }, silentLog);
    await expect(opened).rejects.toMatchObject({ code: "ENOTDIR", message: `cannot access data directory: mkdir ${dataDir}: not a directory` });
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
});
