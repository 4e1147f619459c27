import { execFileSync, spawnSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { chmodSync, mkdirSync, statSync } from "node:fs";
import { open, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, test } from "vitest";
import type { BackupProgress } from "../../../contract/backups/report.ts";
import { encodeMetaPage } from "../../../etcd/bbolt/meta.ts";
import { fixtureBytes } from "../../backup/testing/backups.ts";
import { tar, zip } from "../../backup/testing/containers.ts";
import { TestInputs } from "../../backup/testing/inputs.ts";
import { TemporaryFiles } from "./temporary-files.ts";

const inputs = new TestInputs();
afterAll(() => inputs.close());

const isWindows = process.platform === "win32";
const start = fixtureBytes("encrypted").subarray(0, 40_960);
/** Stored, so that it takes several reads. */
const large = Buffer.concat([start, randomBytes(6_000_000)]);
const stored = (bytes: Buffer): Buffer => gzipSync(bytes, { level: 0 });

describe("limits", () => {
  const TOO_LARGE = "too-large: NAME: it is larger than the limit of 32 GiB, unpacked.";

  test("a declared size is refused before anything is unpacked", async () => {
    const meta = { pageSize: 4096, root: 2, rootSequence: 0, freelist: undefined, hwm: 9_000_000, txid: 0 };
    expect(await inputs.refusal(gzipSync(encodeMetaPage(meta)))).toBe(TOO_LARGE);
    expect(await inputs.refusal(zip({ a: start }, { zip64: true, declaredBytes: 2 ** 36 }))).toBe(TOO_LARGE);
    expect(await inputs.refusal(await tar({ a: start }, { a: { pax: { size: String(2 ** 36) } } }))).toBe(TOO_LARGE);
    expect(await inputs.refusal(large, { limitBytes: 5_000_000 })).toMatch(/^too-large/);
  });

  test("a size that is not declared is refused when it is reached", async () => {
    const zeros = Buffer.alloc(3_000_000);
    for (const content of [Buffer.concat([start, zeros, zeros]), await tar({ a: zeros, b: zeros })])
      expect(await inputs.refusal(gzipSync(content), { limitBytes: 5_000_000 })).toMatch(/^too-large/);
  });

  test("a compressed stream that is no backup is refused after its first bytes", async () => {
    let read = 0;
    const onProgress = ({ done }: BackupProgress): void => void (read = done);
    expect(await inputs.refusal(stored(Buffer.alloc(6_000_000, "a")), { onProgress })).toMatch(/^unrecognized/);
    expect(read).toBe(1024 * 1024);
  });

  test.each([
    [2_000_000, /needs 2.0 MB, more than the 1.0 MB that .* can spare/],
    [0, /needs more than the 1.0 MB that .* can spare/],
  ])("a copy of declared size %i must fit on the disk", async (declared, message) => {
    const temporary = new TemporaryFiles(inputs.temporaryDirectory, () => 64 * 1024 ** 2 + 1_000_000);
    await expect(temporary.write(Readable.from([large]), declared)).rejects.toThrow(message);
    temporary.close();
  });
});

describe("the temporary copy", () => {
  test.skipIf(isWindows)("is private", async () => {
    const input = await inputs.open(gzipSync(start));
    const modes = [dirname(input.databasePath), input.databasePath].map((path) => statSync(path).mode & 0o777);
    input.close();
    expect(modes).toEqual([0o700, 0o600]);
  });

  test("is removed when the process exits", async () => {
    const before = process.listeners("exit");
    const input = await inputs.open(gzipSync(start));
    for (const listener of process.listeners("exit")) if (!before.includes(listener)) listener(0);
    inputs.expectNoCopy();
    input.close();
    expect(process.listeners("exit")).toEqual(before);
  });

  test.each([
    ["compressed", gzipSync(start)],
    ["plain", start],
  ])("of a killed process is removed by the next one, which reads a %s file", async (_, bytes) => {
    const { pid } = spawnSync(process.execPath, ["--version"]);
    mkdirSync(join(inputs.temporaryDirectory, `quorum-lab-backup-${pid}-abcdef`));
    await inputs.read(bytes);
    inputs.expectNoCopy();
  });

  test.each(["gzip", "tar", "zip"])("is removed when the unpacking of %s is canceled", async (format) => {
    const bytes = format === "gzip" ? stored(large) : format === "tar" ? await tar({ large }) : zip({ large });
    const controller = new AbortController();
    const onProgress = ({ done, total }: BackupProgress): void => {
      if (done > total / 2) controller.abort(new Error("canceled"));
    };
    await expect(inputs.open(bytes, { signal: controller.signal, onProgress })).rejects.toThrow("canceled");
    inputs.expectNoCopy();
  });

  test("needs a directory that exists", async () => {
    const temporaryDirectory = join(inputs.temporaryDirectory, "missing");
    expect(await inputs.refusal(gzipSync(start), { temporaryDirectory })).toMatch(
      /cannot unpack it in .*missing: no such/,
    );
  });
});

describe("paths", () => {
  test("a missing file", async () => {
    expect(await inputs.refusal(join(inputs.backups.directory, "none"))).toBe(
      "not-found: NAME: no such file or directory",
    );
  });

  test.skipIf(isWindows || process.getuid?.() === 0)("a file without permission (not as root)", async () => {
    const directory = inputs.directory({ a: start });
    chmodSync(join(directory, "a"), 0);
    expect(await inputs.refusal(join(directory, "a"))).toBe("not-found: NAME: permission denied");
    expect(await inputs.refusal(directory)).toBe("not-found: NAME: a: permission denied");
  });

  describe.skipIf(isWindows)("a named pipe", () => {
    function pipe(): string {
      const path = join(inputs.directory({}), "pipe");
      execFileSync("mkfifo", [path]);
      return path;
    }

    test.each([
      ["a database", large],
      ["a zip", zip({ large })],
    ])("with %s is copied", async (_, bytes) => {
      const path = pipe();
      const [input] = await Promise.all([inputs.read(path), writeFile(path, bytes)]);
      expect(input.database.equals(large)).toBe(true);
      expect(input.file.bytes).toBe(bytes.length);
    });

    test("can be canceled while its writer is silent", async () => {
      const path = pipe();
      const controller = new AbortController();
      const opening = inputs.open(path, { signal: controller.signal }).catch((error: unknown) => error);
      const writer = await open(path, "w");
      controller.abort("canceled");
      expect(await opening).toBe("canceled");
      await writer.close();
    });
  });
});
