/** `quorum-lab backup check` as it is built, and its verdict against real etcd's restore and start. */
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { bootstrapRecord, TestChecks } from "../../core/recovery/backup/check/testing/checks.ts";
import { FIXTURES, fixtureBytes } from "../../core/recovery/backup/testing/backups.ts";
import type { CheckReport } from "../../core/contract/backups/report.ts";
import { MemberProcess } from "../peers/harness/member-process.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { outcomeOf } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { QUORUM_LAB, quorumLab } from "../shell/quorum-lab.ts";

const checks = new TestChecks();
afterAll(() => checks.close());

const snapshot = fixtureBytes("plain");
const plain = checks.fixture("plain");
const encrypted = checks.fixture("encrypted");
const keys = join(FIXTURES, "encryption.yaml");

async function check(...args: string[]) {
  const outcome = await quorumLab(["backup", "check", ...args]);
  return { ...outcome, verdict: outcome.stdout.split("\n")[0]! };
}

function flipped(bytes: Buffer, offset: number, mask = 1): Buffer {
  const copy = Buffer.from(bytes);
  copy[offset]! ^= mask;
  return copy;
}

describe("the command", () => {
  it("exits with 0 despite warnings, unless it is to fail on them", async () => {
    const { code, verdict, stdout, stderr } = await check(plain);
    expect([code, stderr]).toEqual([0, ""]);
    expect(verdict).toMatch(/^Will restore with etcd 3.6\. Also keep: the cluster's PKI/);
    expect(stdout).toMatch(/^WARNING plaintext-secrets: .*\n( {4}.*\n)+ {4}Threshold: .*\n {4}Fix: /m);
    expect(stdout).toMatch(/^ok +digest +The SHA-256 matches\.$/m);
    expect(stdout).not.toContain("made-up");
    expect((await check(plain, "--fail-on", "warning")).code).toBe(1);
    // The fixture's certificate expires one day.
    expect((await check(plain, "--fail-on=warning", "--ignore=plaintext-secrets,certificates")).code).toBe(0);
    expect((await check(await checks.snapshot([["a", "1"]]), "--fail-on=warning", "--max-age=1d12h")).code).toBe(0);
  });

  it("does not take a piped backup without timestamps for a new one", async () => {
    const input = readFileSync(await checks.snapshot([["a", "1"]]), "latin1");
    const piped = (...args: string[]) => quorumLab(["backup", "check", "-", ...args], { input, encoding: "latin1" });
    expect(await piped()).toMatchObject({ code: 0, stdout: expect.stringContaining("Age: not checked") as string });
    expect((await piped("--max-age=26h")).code).toBe(1);
  });

  it.skipIf(!existsSync("/dev/full"))("says so if its output cannot be written (/dev/full)", async () => {
    const script = '"$0" backup check "$1" > /dev/full';
    const { code, stderr } = await outcomeOf("sh", ["-c", script, QUORUM_LAB, plain]);
    expect([code, stderr]).toEqual([1, expect.stringMatching(/^quorum-lab: the output is incomplete: ENOSPC.*\n$/)]);
  });

  it("prints the report as JSON", async () => {
    const { code, stdout } = await check(encrypted, "--json", "--encryption-config", keys);
    const report = JSON.parse(stdout) as CheckReport;
    expect([code, report.restores, report.keep.at(-1)]).toEqual([0, true, 'the aescbc key "key1"']);
    expect(report.findings.find(({ rule }) => rule === "encryption-keys")?.status).toBe("passed");
  });

  it("exits with 1 for a flipped bit, a truncated file, an old backup, a wrong key and a wrong token", async () => {
    const old = await checks.snapshot([["a", "1"]]);
    utimesSync(old, 0, Date.now() / 1000 - 3 * 86_400);
    const wrongKeys = readFileSync(keys, "utf8").replace("bWFk", "AAAA");
    const k3s = await checks.cluster([bootstrapRecord("right")]);
    for (const [args, text] of [
      [[checks.file(flipped(snapshot, snapshot.lastIndexOf("Back-off")))], "Will not restore: its SHA-256"],
      [[checks.file(snapshot.subarray(0, 1_000_000))], "Will not restore: the file is truncated"],
      [[old, "--max-age", "2d"], "but it is 3d old"],
      [[encrypted, "--encryption-config", checks.file(wrongKeys)], "but the given encryption keys do not decrypt it"],
      [[k3s, "--token-file", checks.file("wrong\n")], "but the given token does not fit"],
    ] as const) {
      const { code, verdict } = await check(...args);
      expect([code, verdict]).toEqual([1, expect.stringContaining(text)]);
    }
    expect((await check(k3s, "--token-file", checks.file("\ufeffright\r\n"))).code).toBe(0);
  });

  it("gives a verdict on input that it cannot open", async () => {
    const sqlite = checks.file(Buffer.concat([Buffer.from("SQLite format 3\0"), Buffer.alloc(4080)]));
    const other = await check(sqlite);
    expect([other.code, other.verdict]).toEqual([1, expect.stringMatching(/^Will not restore with etcdutl .*SQLite/)]);
    expect(other.stdout).not.toMatch(/damaged|corrupt/);
    expect((await check(join(checks.directory, "missing"))).verdict).toMatch(/^Not checked: /);
    expect((await check(plain, "--token-file", checks.file("\n"))).verdict).toMatch(
      /^Not checked: the token file .* is empty/,
    );
    const { code, stdout } = await check(checks.file(""), "--json");
    expect([code, JSON.parse(stdout)]).toMatchObject([
      1,
      { restores: false, verdict: expect.stringMatching(/^Will not restore .* is empty/) as string },
    ]);
  });

  it("takes several paths after one --config, or one after each", async () => {
    const [a, b] = [checks.file("ETCD_NAME=a\n"), checks.file("ETCD_UNSAFE_NO_FSYNC=true\n")];
    const { stdout } = await check(plain, "--config", a, b);
    expect(stdout).toContain("Read 2 files of --config.");
    expect(stdout).toContain("WARNING flags: ");
    expect((await check("--config", a, "--config", b, plain)).stdout).toContain("Read 2 files of --config.");
  });

  it("gives no verdict if the backup is not the first operand", async () => {
    const [a, b] = [checks.file("ETCD_NAME=a\n"), checks.file("ETCD_NAME=b\n")];
    for (const args of [
      ["--config", a, b, plain],
      ["--config", a, b, `${plain}.missing`],
      ["--config", a, encrypted, plain],
      [encrypted, plain, "--config", a],
      ["--config", plain, a],
      ["--config", a, b],
      ["--token-file", plain, a],
      ["--encryption-config", plain, keys],
    ]) {
      const { code, stdout, stderr } = await check(...args);
      expect([code, stdout, stderr]).toEqual([2, "", expect.stringContaining("put one backup first")]);
    }
    expect((await check("--config", a, plain, b)).stdout).toContain("Read 2 files of --config.");
    expect((await check("--config", a, b, plain)).stderr).toContain(`${b} is not a backup, but ${plain} appears`);
    expect((await check("--config", a, checks.file("\0".repeat(4096)))).verdict).toContain("Will not restore");
    expect((await check(b, "--config", a)).verdict).toContain("Will not restore");
  }, 120_000);

  it("keeps control characters in keys out of the terminal", async () => {
    expect((await check(await checks.snapshot([["a\x1b[2J\nb", "1"]]))).stdout).toContain("a [2J b");
  });

  it.each([
    [[]],
    [["a", "b"]],
    [["a", "--max-age", "36"]],
    [["a", "--max-age=0h"]],
    [["a", "--fail-on", "info"]],
    [["a", "--ignore", "bogus"]],
    [["a", "--bogus"]],
  ])("exits with 2 for the arguments %j", async (args) => {
    expect(await check(...args)).toMatchObject({
      code: 2,
      stdout: "",
      stderr: expect.stringContaining('Run "quorum-lab help backup check" for usage.') as string,
    });
  });
});

const release = newestOf("3.6");

describe.skipIf(!isBuilt(release))(`the verdict agrees with real etcd (${needsRelease(release)})`, () => {
  const database = snapshot.subarray(0, -32);
  const withDigest = (bytes: Buffer): Buffer => Buffer.concat([bytes, createHash("sha256").update(bytes).digest()]);
  const value = database.lastIndexOf("Back-off");
  // The page numbers are those of the fixture.
  const leaf = 662 * 4096;
  const record = leaf + 16 + database.readUInt32LE(leaf + 20) + database.readUInt32LE(leaf + 24);
  const modRevision = record + 2 + database[record + 1]! + 4;
  const freePage = 771 * 4096;

  async function restoresAndStarts(path: string, flags: readonly string[]): Promise<boolean> {
    const [clientPort, peerPort] = (await freePorts(2)) as [number, number];
    const directory = mkdtempSync(join(checks.directory, "member-"));
    const member = new MemberProcess({ name: "m", directory, clientPort, peerPort, real: release.etcd });
    const cluster = `m=${member.peerUrl}`;
    const { code } = await outcomeOf(release.etcdutl, [
      ...["snapshot", "restore", path, "--name=m", `--data-dir=${member.dataDir}`, `--initial-cluster=${cluster}`],
      ...[`--initial-advertise-peer-urls=${member.peerUrl}`, ...flags],
    ]);
    if (code !== 0) return false;
    await member.start(cluster, "new", ["--heartbeat-interval=10", "--election-timeout=100"]);
    try {
      await expect.poll(() => !member.running || member.output.includes("ready to serve client requests")).toBe(true);
      return member.running;
    } finally {
      await member.stop();
    }
  }

  it("a database that was restored with a revision bump, as the report advises, is intact", async () => {
    const directory = join(checks.directory, "bumped");
    const flags = [`--data-dir=${directory}`, "--bump-revision=1000000000", "--mark-compacted"];
    expect((await outcomeOf(release.etcdutl, ["snapshot", "restore", plain, ...flags])).code).toBe(0);
    const { backup, findings } = await checks.check(directory);
    expect(backup).toMatchObject({ damaged: false, keys: 2434, revision: 1_000_002_977 });
    expect(findings.filter(({ status }) => status === "error")).toEqual([]);
  });

  it.each<[string, boolean, () => Buffer]>([
    ["an intact snapshot", true, () => snapshot],
    ["a copied database", true, () => database],
    ["a flipped bit in a value", false, () => flipped(snapshot, value)],
    ["a flipped bit in a free page", false, () => flipped(snapshot, freePage)],
    ["a flipped bit in a meta page", false, () => flipped(snapshot, 40)],
    ["a copy with a flipped bit in a value", true, () => flipped(database, value)],
    ["a copy with a flipped bit in a free page", true, () => flipped(database, freePage)],
    ["a copy with a flipped bit in a meta page", true, () => flipped(database, 40)],
    ["a copy with a flipped bit in both meta pages", false, () => flipped(flipped(database, 40), 4096 + 40)],
    ["a copy with a flipped bit in a page header", false, () => flipped(database, leaf)],
    ["a record that was undecodable before the snapshot", false, () => withDigest(flipped(database, record, 7))],
    ["a record with another revision", true, () => withDigest(flipped(database, modRevision))],
    ["a truncated file", false, () => snapshot.subarray(0, 500 * 4096)],
    ["half of the digest cut off", false, () => snapshot.subarray(0, -16)],
    ["an appended newline", false, () => Buffer.concat([snapshot, Buffer.from("\n")])],
  ])("%s: %s", async (_, expected, content) => {
    const path = checks.file(content());
    const { restores, verdict } = await checks.check(path);
    // A file with the size of a database copy gets --skip-hash-check, so that it does not fail only for the lack of a
    // digest.
    const skip = restores ? verdict.includes("--skip-hash-check") : statSync(path).size % 4096 === 0;
    expect([restores, await restoresAndStarts(path, skip ? ["--skip-hash-check"] : [])]).toEqual([expected, expected]);
  });
});
