import { randomBytes } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";
import type { Backend } from "../../etcd/backend/backend.ts";
import { openBackend } from "../../etcd/backend/open-backend.ts";
import { encodeRevision } from "../../etcd/mvcc/revision.ts";
import { snapshotStatus } from "./status.ts";

async function databaseWith(fill: (backend: Backend) => void) {
  const directory = await mkdtemp(join(tmpdir(), "status-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const path = join(directory, "db");
  const backend = await openBackend(nodeDisk, nodeClock, path);
  fill(backend);
  const hash = await backend.hash(() => false);
  await backend.close();
  return { path, hash };
}

const record = (key: number, bytes: number) =>
  KeyValue.encode(KeyValue.create({ key: Buffer.from(`key-${key}`), value: randomBytes(bytes) }));

it("covers empty and inline buckets, overflow pages and deleted keys in a tree of three levels", async () => {
  const { path, hash } = await databaseWith((backend) => {
    backend.put("meta", Buffer.from("storageVersion"), Buffer.from("3.7.0"));
    for (let at = 1; at <= 900; at++) backend.put("key", encodeRevision(at, 0), record(at % 500, (at * 37) % 9000));
    for (let at = 0; at < 20; at++) backend.put("key", encodeRevision(901, at, true), record(at, 0));
  });
  expect(await snapshotStatus(path)).toMatchObject({ hash, revision: 901, totalKey: 480, version: "3.7.0" });
});

it("reports the first record whose key is not a revision", async () => {
  const { path } = await databaseWith((backend) => {
    for (const key of "abcdefgh") backend.put("key", Buffer.from(key), record(1, 3000));
  });
  await expect(snapshotStatus(path)).rejects.toThrow('invalid revision: "61"');
});
