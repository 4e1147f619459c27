import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer, text } from "node:stream/consumers";
import { expect, it } from "vitest";
import { readTar, type TarEntry, writeTar } from "./tar-archive.ts";

const file = (path: string, size: number): TarEntry => ({ path, kind: "file", mode: 0o644, size, target: "", at: 0 });
const read = async (bytes: Buffer): Promise<(readonly [string, string])[]> => {
  const found: (readonly [string, string])[] = [];
  for await (const [{ path }, data] of readTar(Readable.from([bytes]))) found.push([path, await text(data)]);
  return found;
};

it("reports a truncated archive, wherever it is cut", async () => {
  const whole = await buffer(writeTar((add) => add(file("a", 2000), Buffer.alloc(2000, "x"))));
  for (const end of [300, 1000, 2600])
    await expect(read(whole.subarray(0, end))).rejects.toThrow("the archive is truncated");
  await expect(read(Buffer.alloc(2048, "no tar"))).rejects.toThrow("not a tar archive");
});

it("aborts the archive if a file has the wrong size or cannot be read", async () => {
  await expect(buffer(writeTar((add) => add(file("a", 9), Readable.from([Buffer.from("short")]))))).rejects.toThrow(
    "a changed while it was saved",
  );
  const broken = new Readable({ read: () => void broken.destroy(new Error("the disk is gone")) });
  await expect(buffer(writeTar((add) => add(file("a", 9), broken)))).rejects.toThrow("the disk is gone");
});

const hasTar = spawnSync("tar", ["--version"], { encoding: "utf8" }).stdout?.includes("GNU tar") === true;

it.skipIf(!hasTar)("writes archives that GNU tar reads, and reads GNU long names (needs GNU tar)", async () => {
  const base = mkdtempSync(join(tmpdir(), "quorum-tar-"));
  try {
    const long = `${"folder/".repeat(20)}name é`;
    const archive = await buffer(writeTar((add) => add(file(long, 5), Buffer.from("hello"))));
    expect(spawnSync("tar", ["xOf", "-"], { input: archive }).stdout.toString()).toBe("hello");
    mkdirSync(join(base, "folder/".repeat(20)), { recursive: true });
    writeFileSync(join(base, long), "hello");
    const theirs = spawnSync("tar", ["cf", "-", "--format=gnu", "-C", base, long]).stdout;
    expect(await read(theirs)).toEqual([[long, "hello"]]);
  } finally {
    rmSync(base, { recursive: true, force: true });
  }
});
