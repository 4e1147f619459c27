/** The expected log lines, metrics and retry times are those that kube-apiserver 1.32.3 showed for the same edits. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeEach, expect, it } from "vitest";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { hashLabel } from "../../kubernetes/server/storage/encryption-config.ts";
import type { Transformer } from "../../kubernetes/server/storage/encryption.ts";
import { EncryptionReload, readEncryptionFile } from "./encryption-reload.ts";
import { parseFlags } from "./flags.ts";
import { settingsOf } from "./settings.ts";

const directory = mkdtempSync(join(tmpdir(), "quorum-lab-reload-"));
afterAll(() => rmSync(directory, { recursive: true, force: true }));
const path = join(directory, "enc.yaml");
const secretOf = (name: string): string => Buffer.alloc(32, name).toString("base64");
const config = (...names: string[]): string =>
  JSON.stringify({
    apiVersion: "apiserver.config.k8s.io/v1",
    kind: "EncryptionConfiguration",
    resources: [
      {
        resources: ["secrets"],
        providers: [{ aescbc: { keys: names.map((name) => ({ name, secret: secretOf(name) })) } }],
      },
    ],
  });

let clock: ManualClock;
let lines: string[];
let reload: EncryptionReload;
let secrets: Transformer;
const sealed = (): Buffer => secrets.seal(Buffer.from("value"), "key");
const writeKey = (): string => sealed().toString("latin1").split(":")[4]!;
const count = (status: string): string | undefined =>
  new RegExp(`automatic_reloads_total\\{.*status="${status}"\\} (\\d+)`).exec(reload.metrics())?.[1];

beforeEach(() => {
  [clock, lines] = [new ManualClock(), []];
  writeFileSync(path, config("a"));
  const log = (text: string, severity = "I"): void => void lines.push(`${severity} ${text}`);
  reload = new EncryptionReload(readEncryptionFile(path), { clock, log, verbosity: 2, identity: "m1" });
  secrets = reload.transformerFor({ group: "", plural: "secrets" });
  reload.start();
});

it("loads a changed file at the next poll, a minute after the last", () => {
  const old = sealed();
  writeFileSync(path, config("b", "a"));
  clock.advanceSync(59_999);
  expect([writeKey(), secrets.isStale(old), count("success")]).toEqual(["a", false, undefined]);
  expect(reload.metrics()).toContain(`,hash="${hashLabel(config("a"))}"} 1`);
  clock.advanceSync(1);
  expect([writeKey(), secrets.isStale(old), count("success")]).toEqual(["b", true, "1"]);
  expect(reload.metrics()).toContain(`,hash="${hashLabel(config("b", "a"))}"} 1`);
  expect(secrets.open(old, "key").toString()).toBe("value");
  writeFileSync(path, config("b"));
  clock.advanceSync(600_000);
  expect(count("success")).toBe("2");
  expect(() => secrets.open(old, "key")).toThrow("no matching");
});

it("logs as upstream does, and leaves no timer behind", () => {
  writeFileSync(path, config("b"));
  clock.advanceSync(60_000);
  reload.close();
  const name = 'name="encryption-provider-config-automatic-reload-controller"';
  expect(lines).toEqual([
    `I "Starting controller" ${name}`,
    'I "Health check succeeded"',
    `I "Loaded new kms encryption config content" ${name}`,
    `I "Shutting down controller" ${name}`,
  ]);
  expect(clock.pending).toBe(0);
});

it.each([
  ["has a short key", () => writeFileSync(path, config("b").replace(secretOf("b"), "abcd"))],
  ["is not YAML", () => writeFileSync(path, `secret: ${secretOf("b")}: [`)],
  ["is empty", () => writeFileSync(path, "")],
  ["is missing", () => rmSync(path)],
])("keeps its keys and retries with a growing delay if the file %s", (_, spoil) => {
  spoil();
  clock.advanceSync(69_000);
  expect([writeKey(), count("failure"), count("success")]).toEqual(["a", "11", undefined]);
  expect(lines.at(-1)).toMatch(/^E "Unhandled Error" err="error processing encryption config file .*enc.yaml: /);
  expect(lines.join()).not.toContain(secretOf("b"));
  writeFileSync(path, config("b"));
  clock.advanceSync(1300);
  expect([writeKey(), count("failure"), count("success")]).toEqual(["b", "11", "1"]);
});

it("refuses the flag without a file", async () => {
  const flags = parseFlags(["--etcd-servers=http://127.0.0.1:1", "--encryption-provider-config-automatic-reload"]);
  await expect(settingsOf(flags, (name) => join(directory, name))).rejects.toThrow(
    "--encryption-provider-config-automatic-reload must be set with --encryption-provider-config",
  );
});
