/**
 * Tests locks as other programs see them: with flock(1), and with Perl's fcntl for the locks that etcd takes on WAL
 * files.
 */
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import type { LockKind } from "../disk.ts";
import { nodeDisk } from "./disk.ts";
import { isLocked, lockFileNow } from "./file-lock.ts";

const isThere = (program: string): boolean => spawnSync(program, ["--version"]).error === undefined;
const hasBoth = process.platform === "linux" && isThere("flock") && isThere("perl");

/** Opens the file itself, takes an open file description lock on it, and waits for the end of its input. */
const ofdLock =
  'open(my $f, "+<", $ARGV[0]) or exit 2; my $l = pack("s x30", 1); fcntl($f, 37, $l) or exit 1; $| = 1; print "held"; <STDIN>';

/** The command that takes the lock and holds it while `rest` runs or reads. */
const ways: Readonly<Record<LockKind, (file: string) => readonly [program: string, args: readonly string[]]>> = {
  write: (file) => ["flock", ["-n", "-x", file, "-c", "echo held; cat"]],
  read: (file) => ["flock", ["-n", "-s", file, "-c", "echo held; cat"]],
  segment: (file) => ["perl", ["-e", ofdLock, file]],
};

describe.skipIf(!hasBoth)(hasBoth ? "a lock on a file" : "a lock on a file (needs Linux, flock(1) and perl)", () => {
  let directory: string;
  let file: string;
  const others: ChildProcess[] = [];
  beforeEach(() => {
    directory = mkdtempSync(join(tmpdir(), "quorum-lab-locks-"));
    file = join(directory, "db");
    writeFileSync(file, "x");
  });
  afterEach(() => {
    for (const other of others.splice(0)) other.kill();
    vi.unstubAllEnvs();
    rmSync(directory, { recursive: true, force: true });
  });

  /** Whether another program can take the lock now. */
  const isFreeFor = (kind: LockKind): boolean => {
    const [program, args] = ways[kind](file);
    return spawnSync(program, args, { input: "" }).status === 0;
  };
  const heldByAnother = async (kind: LockKind): Promise<ChildProcess> => {
    const [program, args] = ways[kind](file);
    const other = spawn(program, args, { stdio: ["pipe", "pipe", "inherit"] });
    others.push(other);
    await once(other.stdout, "data");
    return other;
  };

  it.each<[LockKind, LockKind, boolean]>([
    ["write", "write", false],
    ["write", "read", false],
    ["read", "read", true],
    ["read", "write", false],
    ["segment", "segment", false],
    // the two lock types do not exclude each other, so our programs must take the same type as etcd's
    ["segment", "write", true],
  ])("with our %s lock held, another program can take a %s lock: %s", async (ours, theirs, both) => {
    const lock = await nodeDisk.lock(file, ours);
    expect(isFreeFor(theirs)).toBe(both);
    await lock.release();
    expect(isFreeFor(theirs)).toBe(true);

    const other = await heldByAnother(theirs);
    const attempt = nodeDisk.lock(file, ours);
    if (both) await (await attempt).release();
    else await expect(attempt).rejects.toMatchObject({ code: "EWOULDBLOCK" });
    other.stdin!.end();
    await once(other, "exit");
    await (await nodeDisk.lock(file, ours)).release();
  });

  it("follows a renamed file, and does not apply to the file that replaces it", async () => {
    const lock = await nodeDisk.lock(file);
    renameSync(file, join(directory, "old"));
    writeFileSync(file, "y");
    expect(isFreeFor("write")).toBe(true);
    await (await nodeDisk.lock(file)).release();
    file = join(directory, "old");
    expect(isFreeFor("write")).toBe(false);
    await lock.release();
  });

  it("is reported by the kernel for all processes, without acquiring it", async () => {
    expect(isLocked(file)).toBe(false);
    const other = await heldByAnother("segment");
    expect(isLocked(file)).toBe(true);
    expect(lockFileNow(file, "segment")).toBeUndefined();
    other.stdin!.end();
    await once(other, "exit");
    expect(isLocked(file)).toBe(false);
    closeSync(lockFileNow(file, "segment")!.fd);
  });

  it("leaves no data of a replaced database to a program that was waiting for the lock", async () => {
    writeFileSync(join(directory, "fresh"), "fresh");
    writeFileSync(file, "database");
    const lock = await nodeDisk.lock(file);
    const waiter = spawn("perl", [
      "-e",
      'open(my $f, "+<", $ARGV[0]); $| = 1; print "opened"; flock($f, 2); read($f, my $b, 99); print unpack("H*", $b)',
      file,
    ]);
    others.push(waiter);
    await once(waiter.stdout, "data");
    renameSync(join(directory, "fresh"), file);
    const found = once(waiter.stdout, "data");
    await lock.release();
    expect(String(await found)).toBe("00".repeat("database".length));
    expect(readFileSync(file, "utf8")).toBe("fresh");
  });

  it("falls back to a named lock without flock and Perl, and respects locks that the kernel lists", async () => {
    const other = await heldByAnother("write");
    vi.stubEnv("PATH", directory);
    vi.resetModules();
    // reset the cache of missing programs for later test files in this process
    onTestFinished(() => void vi.resetModules());
    const { nodeDisk: poor } = await import("./disk.ts");
    const { weakLocks } = await import("./file-lock.ts");
    await expect(poor.lock(file)).rejects.toMatchObject({ code: "EWOULDBLOCK" });
    expect(weakLocks()).toBe("neither flock(1) nor perl is installed");
    other.stdin!.end();
    await once(other, "exit");
    const lock = await poor.lock(file);
    await expect(poor.lock(file)).rejects.toMatchObject({ code: "EWOULDBLOCK" });
    await lock.release();
    await (await poor.lock(file)).release();
  });
});
