/** The built `quorum-lab` with files that are endless, malformed or cannot be written. */
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, it } from "vitest";
import { bootstrapRecord, TestChecks } from "../../core/recovery/backup/check/testing/checks.ts";
import { writeTar } from "../../core/userland/tar-archive.ts";
import { outcomeOf } from "../peers/harness/run.ts";
import { QUORUM_LAB, quorumLab, start } from "../shell/quorum-lab.ts";

let directory: string;
beforeEach(() => void (directory = mkdtempSync(join(tmpdir(), "quorum-inputs-"))));
afterEach(() => rmSync(directory, { recursive: true }));

const at = (...names: string[]): string => join(directory, ...names);
const place = () => ({ cwd: directory, env: { ...process.env, XDG_DATA_HOME: at("data"), TMPDIR: directory } });

async function command(...args: string[]): Promise<{ code: number | null; output: string }> {
  const { code, stdout, stderr } = await quorumLab(args, place());
  return { code, output: stdout + stderr };
}

it.each([
  ["backup check a.db --token-file /dev/zero", "/dev/zero is larger than 1 MiB"],
  ["backup size a.db --encryption-config /dev/zero", "/dev/zero is larger than 1 MiB"],
  ["drill overview /dev/zero", "/dev/zero is larger than 32 MiB"],
  ["sh /dev/zero", "quorum-lab: /dev/zero is larger than 16 MiB"],
  ["sh .", "quorum-lab: . cannot be read: is a directory"],
  ["replay . -o a.html", "quorum-lab: . cannot be read: is a directory"],
  ["class add .", ".: is a directory"],
  ["salvage /dev/zero/member -o a.db", "/dev/zero/member: not a directory"],
  ["check --endpoints https://127.0.0.1:1 --cacert /dev/zero", "/dev/zero is not a file of at most 1 MiB"],
])("%s is refused by name", async (line, message) => {
  const { code, output } = await command(...line.split(" "));
  expect(output).toContain(message);
  expect(code).toBe(line.startsWith("check") ? 2 : 1);
});

it("an endless script on standard input is refused", async () => {
  const { code, stderr } = await outcomeOf(
    "sh",
    ["-c", '"$0" "$1" sh - < /dev/zero', process.execPath, QUORUM_LAB],
    place(),
  );
  expect([code, stderr]).toEqual([1, "quorum-lab: standard input is larger than 16 MiB\n"]);
});

it("a deeply nested encryption configuration is refused by name", async () => {
  writeFileSync(at("keys.yaml"), "[".repeat(5000));
  expect((await command("backup", "size", "a.db", "--encryption-config", "keys.yaml")).output).toContain(
    "keys.yaml: the encryption configuration is nested more than 64 levels deep",
  );
});

it("a token file may be UTF-16 without a byte order mark", async ({ onTestFinished }) => {
  const checks = new TestChecks();
  onTestFinished(() => checks.close());
  writeFileSync(at("token"), "s3cret\r\n", "utf16le");
  const backup = await checks.cluster([bootstrapRecord("s3cret")]);
  expect((await command("backup", "check", backup, "--token-file", "token")).output).toMatch(/^ok +token /m);
});

it("a saved lab whose manifest is null is refused by name", async () => {
  const tar = writeTar((add) =>
    add({ path: "manifest.json", kind: "file", mode: 0o644, size: 4, target: "", at: 0 }, Buffer.from("null")),
  );
  writeFileSync(at("a.qlab"), gzipSync(await buffer(tar)));
  expect(await command("lab", "open", "a.qlab")).toEqual({
    code: 1,
    output: "quorum-lab: a.qlab: not a saved lab: manifest.json cannot be read: expected an object\n",
  });
});

it("a drill's debrief and report survive a record that cannot be written", async () => {
  mkdirSync(at("data", "quorum-lab", "drills.json"), { recursive: true });
  const { output } = await command("drill", "run", "first-key", "--report", "report.md");
  expect(output).toContain("drills.json cannot be written: is a directory");
  expect(output).toContain(readFileSync(at("report.md"), "utf8"));
}, 120_000);

it("a start removes the unpacked backup that a killed process has left", async () => {
  const left = at(`quorum-lab-backup-${spawnSync(process.execPath, ["--version"]).pid}-abcdef`);
  mkdirSync(left);
  writeFileSync(join(left, "1"), "secret");
  const { child, finished, stop } = start(["--no-open", "--members", "1"], place());
  await Promise.race([once(child.stdout, "data"), finished]);
  await stop("SIGINT");
  expect(existsSync(left)).toBe(false);
}, 120_000);
