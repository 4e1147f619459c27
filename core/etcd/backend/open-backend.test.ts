import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { problemsOf } from "../bbolt/check.ts";
import { Database } from "../bbolt/database.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { type Backend, bucketNames } from "./backend.ts";
import { openBackend } from "./open-backend.ts";

const b = (text: string): Buffer => Buffer.from(text, "latin1");
const never = { batchIntervalMs: 1e9 };

async function problemsIn(path: string): Promise<string[]> {
  const database = await Database.open(nodeDisk, path, { readOnly: true });
  try {
    return problemsOf(database);
  } finally {
    await database.close();
  }
}

describe("backend", () => {
  let directory: string;
  let path: string;
  let backend: Backend;

  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "backend-"));
    path = join(directory, "db");
  });
  afterEach(async () => {
    await backend.close();
    rmSync(directory, { recursive: true });
  });

  it("never commits in the middle of an atomic operation, or of the one directly after it", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, { batchIntervalMs: 1, batchLimit: 1 });
    const commits: number[] = [];
    backend.onCommitted((_, operations) => commits.push(operations));
    const work = async (name: string): Promise<void> => {
      for (const part of [1, 2, 3]) {
        backend.put("key", b(name + part), b("v"));
        await new Promise((resolve) => setTimeout(resolve, 5));
      }
    };
    const first = work("a");
    backend.keepTogether(first);
    const asked = backend.commit();
    await first;
    backend.keepTogether(work("b"));
    await asked;
    expect(commits).toEqual([6]);
  });

  it("never commits part of a failed atomic operation", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    backend.put("key", b("half"), b("v"));
    backend.keepTogether(Promise.reject(new Error("broken off")));
    await expect(backend.commit()).rejects.toThrow("broken off");
    await backend.close();
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    expect(backend.get("key", b("half"))).toBeUndefined();
  });

  it("creates a file with all buckets, of the same size as etcd's", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    expect(backend.size()).toBe(20480);
    expect(backend.sizeInUse()).toBe(20480);
    expect(statSync(path).size).toBe(6 * 4096 + 16 * 1024 * 1024);
    await backend.close();
    expect(await problemsIn(path)).toEqual([]);
    const database = await Database.open(nodeDisk, path, { readOnly: true });
    const reader = database.beginRead();
    expect([...reader.root.entries()].map((entry) => entry.key.toString())).toEqual([...bucketNames]);
    reader.rollback();
    await database.close();
  });

  it("shows writes in get, range and entries, both before and after the commit", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    for (let i = 0; i < 600; i += 2) backend.put("key", b(String(i).padStart(4, "0")), b(`stored ${i}`));
    await backend.commit();
    for (let i = 0; i < 600; i += 3) backend.put("key", b(String(i).padStart(4, "0")), b(`new ${i}`));
    for (let i = 0; i < 600; i += 5) backend.delete("key", b(String(i).padStart(4, "0")));
    const expected: string[] = [];
    for (let i = 0; i < 600; i++) {
      if (i % 5 === 0 || (i % 2 !== 0 && i % 3 !== 0)) continue;
      expected.push(`${String(i).padStart(4, "0")}=${i % 3 === 0 ? "new" : "stored"} ${i}`);
    }
    const look = (): void => {
      const all = [...backend.entries("key")].map((pair) => `${pair.key.toString()}=${pair.value.toString()}`);
      expect(all).toEqual(expected);
      const some = backend.range("key", b("0100"), b("0200"), 0).map((pair) => pair.key.toString());
      expect(some).toEqual(expected.map((line) => line.slice(0, 4)).filter((key) => key >= "0100" && key < "0200"));
      const firstSeven = backend.range("key", b(""), undefined, 7).map((pair) => pair.key.toString());
      expect(firstSeven).toEqual(expected.slice(0, 7).map((line) => line.slice(0, 4)));
      expect(backend.range("key", b("0300"), b("0300"), 0)).toEqual([]);
      expect(backend.get("key", b("0000"))).toBeUndefined();
      expect(backend.get("key", b("0003"))?.toString()).toBe("new 3");
      expect(backend.get("key", b("0004"))?.toString()).toBe("stored 4");
    };
    look();
    const committing = backend.commit();
    look();
    await committing;
    look();
    expect(backend.pending()).toBe(0);
    await backend.close();
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    look();
  });

  it("iterates like entries: in an inline bucket, over many pages, and with pending writes", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    const name = (number: number): Buffer => b(String(number).padStart(5, "0"));
    const walksOver = async (count: number): Promise<void> => {
      const expected = [...backend.entries("key")].map(({ key, value }) => key.toString() + "=" + value.toString());
      const seen: string[] = [];
      await backend.walk(
        "key",
        (bytes, key, value, end) =>
          void seen.push(bytes.toString("latin1", key, value) + "=" + bytes.toString("latin1", value, end)),
      );
      expect(seen).toEqual(expected);
      expect(seen).toHaveLength(count);
    };
    await walksOver(0);
    backend.put("key", name(0), b(""));
    await walksOver(1);
    for (let i = 1; i < 6000; i++) backend.put("key", name(i), b(`${i} `.repeat(i % 1000 === 0 ? 3000 : 50)));
    await backend.commit();
    for (let i = 0; i < 6000; i += 3) backend.delete("key", name(i));
    backend.put("key", name(1), b("new"));
    await walksOver(4000);
  });

  it("commits automatically after the batch interval and at the batch limit", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, { batchIntervalMs: 5, batchLimit: 100 });
    const counts: number[] = [];
    const twice = new Promise<void>((resolve) =>
      backend.onCommitted((_, operations) => counts.push(operations) === 2 && resolve()),
    );
    // the writes of one turn are committed together, even if they exceed a batch
    for (let i = 0; i < 103; i++) backend.put("lease", b(`k${i}`), b("v"));
    await Promise.resolve();
    backend.put("lease", b("one more"), b("v"));
    await twice;
    expect(counts).toEqual([103, 1]);
    expect(backend.pending()).toBe(0);
  });

  it("includes the commit hook's writes in the same commit", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    let index = 0;
    backend.onCommit((put) => put("meta", b("consistent_index"), b(String(++index))));
    backend.put("key", b("a"), b("1"));
    const commits = [backend.commit(), backend.commit(), backend.commit()];
    await Promise.all(commits);
    // one commit in flight and one queued, not one per call
    expect(index).toBe(2);
    await backend.close();
    const last = index;
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    expect(backend.get("meta", b("consistent_index"))?.toString()).toBe(String(last));
  });

  it("takes a snapshot of the committed state while writes continue", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    for (let i = 0; i < 2000; i++) backend.put("key", b(String(i).padStart(6, "0")), Buffer.alloc(100, i));
    const snapshot = await backend.snapshot();
    const chunks: Buffer[] = [];
    let round = 0;
    for await (const chunk of snapshot.read()) {
      chunks.push(chunk);
      for (let i = 0; i < 500; i++) backend.put("key", b(String(i * 4).padStart(6, "0")), Buffer.alloc(90, ++round));
      await backend.commit();
    }
    snapshot.release();
    snapshot.release();
    const copy = Buffer.concat(chunks);
    expect(copy.length).toBe(snapshot.size);
    const copyPath = join(directory, "copy");
    const file = await nodeDisk.open(copyPath, "create");
    await file.write([copy], 0);
    await file.close();
    expect(await problemsIn(copyPath)).toEqual([]);
    const opened = await openBackend(nodeDisk, nodeClock, copyPath, { readOnly: true });
    const pairs = [...opened.entries("key")];
    expect(pairs.length).toBe(2000);
    expect(pairs.every((pair, i) => pair.value.equals(Buffer.alloc(100, i)))).toBe(true);
    expect(() => opened.put("key", b("a"), b("b"))).toThrow("database is in read-only mode");
    await opened.close();
  });

  it("defragments during reads and writes, and keeps an open snapshot intact", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    for (let i = 0; i < 15000; i++) backend.put("key", b(String(i).padStart(6, "0")), Buffer.alloc(100, 1));
    await backend.commit();
    for (let i = 0; i < 15000; i++) if (i % 10 !== 0) backend.delete("key", b(String(i).padStart(6, "0")));
    await backend.commit();
    backend.put("meta", b("x"), b("before"));
    const snapshot = await backend.snapshot();
    const before = backend.size();
    const hashBefore = await backend.hash(() => false);
    const defragmenting = backend.defragment();
    backend.put("meta", b("y"), b("during"));
    const second = backend.commit();
    expect(backend.get("key", b("000010"))).toEqual(Buffer.alloc(100, 1));
    await defragmenting;
    await second;
    expect(backend.size()).toBeLessThan(before / 3);
    expect(backend.get("meta", b("y"))?.toString()).toBe("during");
    expect([...backend.entries("key")].length).toBe(1500);
    expect(await backend.hash((_, key) => key.toString() === "y")).toBe(hashBefore);
    let total = 0;
    for await (const chunk of snapshot.read()) total += chunk.length;
    expect(total).toBe(snapshot.size);
    snapshot.release();
    await backend.close();
    expect(readdirSync(directory)).toEqual(["db"]);
    expect(await problemsIn(path)).toEqual([]);
  });

  it("hashes names, keys and values of all buckets in byte order, except for ignored keys", async () => {
    backend = await openBackend(nodeDisk, nodeClock, path, never);
    backend.put("key", b("k2"), b("v2"));
    backend.put("key", b("k1"), b("v1"));
    backend.put("meta", b("consistent_index"), b("7"));
    backend.put("alarm", b("z"), b(""));
    const all = "alarmzauthauthRolesauthUsersclusterkeyk1v1k2v2leasemembersmembers_removedmeta";
    expect(await backend.hash((bucket, key) => bucket === "meta" && key.toString() === "consistent_index")).toBe(
      crc32c(b(all)),
    );
    expect(await backend.hash(() => false)).toBe(crc32c(b(`${all}consistent_index7`)));
  });
});
