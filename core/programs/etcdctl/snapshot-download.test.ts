import { createHash, randomBytes } from "node:crypto";
import { mkdtemp, open, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { SnapshotDownload } from "./snapshot-download.ts";

const database = randomBytes(200 * 512);
const snapshot = Buffer.concat([database, createHash("sha256").update(database).digest()]);

async function download(bytes: Buffer, blobBytes: number): Promise<{ flaw: string | undefined; stored: Buffer }> {
  const directory = await mkdtemp(join(tmpdir(), "download-"));
  onTestFinished(() => rm(directory, { recursive: true }));
  const file = await open(join(directory, "db"), "w");
  const download = new SnapshotDownload(file);
  // as in a stream, the next message arrives before this one is consumed
  const waiting: Buffer[] = [];
  for (let at = 0; at < bytes.length; at += blobBytes) {
    const blob = download.memory(Math.min(blobBytes, bytes.length - at));
    bytes.copy(blob, 0, at);
    if (waiting.push(blob) > 1) download.add(waiting.shift()!);
  }
  download.add(waiting.shift()!);
  await download.durable();
  await file.close();
  return { flaw: download.flaw(), stored: await readFile(join(directory, "db")) };
}

describe("snapshot download", () => {
  it.each([3, 31, 1000, 32_768, 102_410])("stores the whole snapshot from blobs of %i bytes", async (blobBytes) => {
    const { flaw, stored } = await download(snapshot, blobBytes);
    expect([flaw, stored.equals(snapshot)]).toEqual([undefined, true]);
  });

  it("rejects a snapshot with a changed byte or without its digest", async () => {
    const changed = Buffer.from(snapshot);
    changed[70_000]! ^= 1;
    expect((await download(changed, 32_768)).flaw).toMatch(/^expected sha256 \[[\d ]+\], got \[[\d ]+\]$/);
    expect((await download(database, 32_768)).flaw).toBe("sha256 checksum not found [bytes: 102400]");
  });
});
