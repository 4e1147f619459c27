import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect, it, onTestFinished } from "vitest";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import { bootstrapMembers, parseInitialCluster } from "../../etcd/membership/initial-cluster.ts";
import { encodeRevision } from "../../etcd/mvcc/revision.ts";
import { type Disk, DiskError } from "../../base/platform/disk.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { restoreMember, type RestorePlan } from "./restore-member.ts";

/** Delays each write, so that reading runs ahead before the buffer is used. */
const lateWriter: Disk = {
  ...nodeDisk,
  async open(path, mode) {
    const file = await nodeDisk.open(path, mode);
    const write = file.write.bind(file);
    file.write = (...args) => pause(2).then(() => write(...args));
    return file;
  },
};

async function snapshotOfManyChunks(): Promise<{ plan: RestorePlan; values: Buffer[] }> {
  const directory = await mkdtemp(join(tmpdir(), "restore-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const snapshot = join(directory, "snapshot.db");
  const values = Array.from({ length: 60 }, () => randomBytes(100_000));
  const source = await openBackend(nodeDisk, nodeClock, snapshot);
  for (const [at, value] of values.entries()) source.put("key", encodeRevision(at + 2, 0), value);
  await source.close();
  const database = await readFile(snapshot);
  await writeFile(snapshot, [database, createHash("sha256").update(database).digest()]);

  const members = bootstrapMembers(parseInitialCluster("m1=http://localhost:2380"), "token");
  const [snapDir, walDir] = [join(directory, "member", "snap"), join(directory, "member", "wal")];
  return { plan: { snapshot, snapDir, walDir, members, self: members[0]!, skipHashCheck: false, bump: 0 }, values };
}

it("restores every byte of a multi-chunk snapshot when writing is slower than reading", async () => {
  const { plan, values } = await snapshotOfManyChunks();
  await restoreMember(lateWriter, nodeClock, plan, () => undefined);

  const restored = await openBackend(nodeDisk, nodeClock, join(plan.snapDir, "db"), { readOnly: true });
  const equal = values.map((value, at) => restored.get("key", encodeRevision(at + 2, 0))?.equals(value));
  await restored.close();
  expect(equal).toEqual(values.map(() => true));
});

it("leaves no usable database when the disk fills up halfway", async () => {
  const { plan } = await snapshotOfManyChunks();
  const full: Disk = {
    ...nodeDisk,
    async open(path, mode) {
      const file = await nodeDisk.open(path, mode);
      const write = file.write.bind(file);
      file.write = (buffers, at) =>
        at < 3_000_000
          ? write(buffers, at)
          : Promise.reject(new DiskError("write", path, "ENOSPC", "no space left on device"));
      return file;
    },
  };
  await expect(restoreMember(full, nodeClock, plan, () => undefined)).rejects.toThrow("no space left on device");
  const path = join(plan.snapDir, "db");
  await expect(Database.open(nodeDisk, path, { readOnly: true }).then((database) => database.close())).rejects.toThrow(
    BboltError,
  );
  await expect(openBackend(nodeDisk, nodeClock, path).then((backend) => backend.close())).rejects.toThrow(BboltError);
});
