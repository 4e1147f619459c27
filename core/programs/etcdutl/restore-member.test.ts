import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { bootstrapMembers, parseInitialCluster } from "../../etcd/membership/initial-cluster.ts";
import { encodeRevision } from "../../etcd/mvcc/revision.ts";
import type { Disk } from "../../ground/platform/disk.ts";
import { nodeClock } from "../../ground/platform/node/clock.ts";
import { nodeDisk } from "../../ground/platform/node/disk.ts";
import { restoreMember } from "./restore-member.ts";

/** It looks at what it is to write only when reading has had time to run ahead. */
const lateWriter: Disk = {
  ...nodeDisk,
  async open(path, mode) {
    const file = await nodeDisk.open(path, mode);
    const write = file.write.bind(file);
    file.write = (...args) => pause(2).then(() => write(...args));
    return file;
  },
};

it("restores every byte of a snapshot of many chunks, where writing is slower than reading", async () => {
  const folder = await mkdtemp(join(tmpdir(), "restore-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const snapshot = join(folder, "snapshot.db");
  const values = Array.from({ length: 60 }, () => randomBytes(100_000));
  const source = await openBackend(nodeDisk, nodeClock, snapshot);
  for (const [at, value] of values.entries()) source.put("key", encodeRevision(at + 2, 0), value);
  await source.close();
  const database = await readFile(snapshot);
  await writeFile(snapshot, [database, createHash("sha256").update(database).digest()]);

  const members = bootstrapMembers(parseInitialCluster("m1=http://localhost:2380"), "token");
  const [snapDir, walDir] = [join(folder, "member", "snap"), join(folder, "member", "wal")];
  await restoreMember(lateWriter, nodeClock, { snapshot, snapDir, walDir, members, self: members[0]!, skipHashCheck: false, bump: 0 }, () => undefined);

  const restored = await openBackend(nodeDisk, nodeClock, join(snapDir, "db"), { readOnly: true });
  const equal = values.map((value, at) => restored.get("key", encodeRevision(at + 2, 0))?.equals(value));
  await restored.close();
  expect(equal).toEqual(values.map(() => true));
});
