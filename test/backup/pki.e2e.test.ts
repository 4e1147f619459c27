/** The built `quorum-lab backup check --pki`: its text, exit code and metrics, and that no key leaves the process. */
import { mkdtempSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { afterAll, expect, it } from "vitest";
import type { SeriesReport } from "../../core/contract/backups/series.ts";
import { configOf, encrypted, keyOf, secret } from "../../core/recovery/backup/check/testing/keys.ts";
import { tar, zip, zstd } from "../../core/recovery/backup/testing/containers.ts";
import { inDirectory, TestPki, type TextFiles } from "../../core/recovery/backup/testing/pki.ts";
import { TestSeries } from "../../core/recovery/backup/testing/series.ts";
import { CLUSTER } from "../../core/recovery/backup/testing/writes.ts";
import { outcomeOf } from "../peers/harness/run.ts";
import { QUORUM_LAB, quorumLab } from "../shell/quorum-lab.ts";

const series = new TestSeries(Date.now());
afterAll(() => series.close());

const [own, other] = [new TestPki(new Date(Date.now() - 3_600_000)), new TestPki(new Date(Date.now() - 7_200_000))];
const files: TextFiles = { ...inDirectory("pki/", own.files), "encryption.yaml": configOf("aescbc", 7) };
const writes = [...CLUSTER, ...own.writes, encrypted(secret("a"), "aescbc", 7)];
const bytes = readFileSync(await series.snapshot(writes));
const snapshot = series.file(bytes);
/** The older backup is from before a rotation of everything. */
const backups = series.write({
  "etcd-1.db": [readFileSync(await series.snapshot([...CLUSTER, ...other.writes])), Date.now() - 7_200_000],
  "etcd-2.db": [bytes, Date.now() - 3_600_000],
});

/** A temporary directory that does not exist makes every attempt to unpack to disk fail. */
function place() {
  const home = mkdtempSync(join(series.directory, "home-"));
  const env = { ...process.env, HOME: home, XDG_CACHE_HOME: home, TMPDIR: join(home, "absent") };
  return { cwd: home, env: { ...env, QUORUM_LAB_CODE_CACHE: "off" } };
}

it("says what is missing and what breaks, and exits with 1", async () => {
  const { "pki/sa.key": _, ...rest } = files;
  const { code, stdout } = await quorumLab(["backup", "check", snapshot, "--pki", series.write(rest)], place());
  expect([code, stdout.split("\n")[0]]).toEqual([
    1,
    expect.stringMatching(/^Will restore.* rebuild: sa.key \(missing\)\.$/),
  ]);
  expect(stdout).toMatch(/^etcd\/ca.crt +not checked /m);
  expect(stdout).toMatch(/^ERROR pki-service-account: sa.key is not in the copy.\n +What breaks: .*401/m);
});

it("compares the files with the named backup of a directory, and remembers nothing about them", async () => {
  const options = place();
  const check = async (...args: string[]) => {
    const { code, stdout } = await quorumLab(
      ["backup", "check", backups, "--json", "--metrics-file=a.prom", ...args],
      options,
    );
    const { newest, pki, restores } = JSON.parse(stdout) as SeriesReport;
    const metric = /^quorum_lab_backup_pki_complete\S+ (\d)/m.exec(readFileSync(join(options.cwd, "a.prom"), "utf8"));
    expect([newest, restores]).toEqual([join(backups, "etcd-2.db"), true]);
    return [code, pki?.complete, metric?.[1]];
  };
  expect(await check("--pki", series.write(files))).toEqual([0, true, "1"]);
  expect(await check("--pki", series.write(other.files))).toEqual([1, false, "0"]);
  expect(await check("--pki", "absent")).toEqual([1, false, "0"]);
  expect(await check()).toEqual([0, undefined, undefined]);
});

it("writes and prints no key, whatever form the files have", async () => {
  const options = place();
  const plain = await tar(files);
  const broken = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, text.slice(0, -30)]));
  const archive = series.file(gzipSync(plain));
  const good = [
    series.write(files),
    archive,
    series.file(zip(files)),
    series.file(zstd(plain)),
    `<(cat ${archive})`,
    `- < ${archive}`,
  ];
  const bad = [series.write(broken), `<(cat ${series.file(zip(files))})`, series.file(own.ca.keyPem)];
  let output = "";
  for (const [at, pki] of [...good, ...bad].entries()) {
    const format = pki === bad[0] || at % 2 === 0 ? "--json" : "";
    const command = `"$0" "$1" backup check ${backups} --metrics-file ${at}.prom ${format} --pki ${pki}`;
    const { code, stdout, stderr } = await outcomeOf("bash", ["-c", command, process.execPath, QUORUM_LAB], options);
    expect([pki, code, stderr]).toEqual([pki, good.includes(pki) ? 0 : 1, ""]);
    output += stdout;
  }
  const written = readdirSync(options.cwd, { recursive: true, encoding: "utf8" }).filter((name) =>
    statSync(join(options.cwd, name)).isFile(),
  );
  expect(written.filter((name) => !name.endsWith(".prom"))).toEqual([expect.stringContaining("backup-checks")]);
  output += written.map((name) => readFileSync(join(options.cwd, name), "latin1")).join();
  const lines = Object.entries(own.files).flatMap(([name, text]) => (name.endsWith(".key") ? text.split("\n") : []));
  const secrets = [...lines.filter((line) => line.length > 20), keyOf(7).toString("base64")];
  expect(secrets.filter((text) => output.includes(text))).toEqual([]);
}, 120_000);

it.each([
  [["a.db", "--pki="], "--pki is empty"],
  [["-", "--pki", "-"], "cannot both be standard input"],
  [[series.write(files), "--pki", snapshot], "appears to be one"],
])("refuses %j", async (args, message) => {
  const { code, stderr } = await quorumLab(["backup", "check", ...args], place());
  expect([code, stderr]).toEqual([2, expect.stringContaining(message)]);
});
