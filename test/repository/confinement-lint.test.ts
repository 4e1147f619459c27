/** The linter keeps code that runs on a host from going around core/base/platform/confinement. */
import { spawnSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, it, onTestFinished } from "vitest";

const project = join(import.meta.dirname, "../..");

const BYPASSES = [
  'export { readFileSync } from "node:fs";',
  'export { readFile } from "fs/promises";',
  'export const fs = await import("node:fs");',
  'export const fs = process.getBuiltinModule("fs");',
  'export { connect } from "node:net";',
  'export { connect } from "node:tls";',
  'export { request } from "node:http";',
  'export { get } from "https";',
  'export { Agent } from "node:https";',
  'export * as http from "node:http";',
  'export { lookup } from "node:dns/promises";',
  'export { createSocket } from "node:dgram";',
  'export { WebSocket } from "ws";',
  'export const page = fetch("/");',
  'export const page = globalThis.fetch("/");',
  'export { spawn } from "node:child_process";',
  'export { nodeDisk } from "../base/platform/node/disk.ts";',
  'export { replaceFile } from "../base/platform/node/replace-file.ts";',
  'export { unconfined } from "../base/platform/confinement/roots.ts";',
  'export const options = { socketPath: "/run/a" };',
];

const THREAD = 'export { Worker } from "node:worker_threads";';
const EXEC_FILE = 'export { execFile } from "node:child_process";';
const SPAWN = 'export { spawn } from "node:child_process";';
const STARTS = [
  THREAD,
  EXEC_FILE,
  SPAWN,
  'export * as threads from "worker_threads";',
  'export const processes = await import("node:child_process");',
  'export const processes = process.getBuiltinModule("child_process");',
  'export { connect } from "node:net";',
  'export { request } from "node:https";',
  'export const page = fetch("/");',
];

type Source = readonly [path: string, text: string];

/** Lints the sources with the project's settings. @returns the texts that the linter accepts */
function accepted(sources: readonly Source[]): string[] {
  const copy = mkdtempSync(join(tmpdir(), "quorum-lint-"));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  copyFileSync(join(project, ".oxlintrc.json"), join(copy, ".oxlintrc.json"));
  for (const [path, text] of sources) {
    mkdirSync(dirname(join(copy, path)), { recursive: true });
    writeFileSync(join(copy, path), text);
  }
  const oxlint = [join(project, "node_modules/oxlint/bin/oxlint"), "--format=unix", "core"];
  const report = spawnSync(process.execPath, oxlint, { cwd: copy, encoding: "utf8" }).stdout.replaceAll("\\", "/");
  return sources.filter(([path]) => !report.includes(`${path}:`)).map(([, text]) => text);
}

const filesIn = (directory: string, texts: readonly string[]): Source[] =>
  texts.map((text, at) => [`core/${directory}/${at}.ts`, text]);

it.each(["etcd", "kubernetes", "programs", "userland", "hosts"])(
  "the linter refuses each bypass in core/%s",
  (name) => {
    const allowed = 'export { readFileSync } from "../base/platform/permissions/fs.ts";';
    expect(accepted(filesIn(name, [...BYPASSES, allowed]))).toEqual([allowed]);
  },
);

it.each([
  "recovery/etcd-files",
  "recovery/data-directory",
  "recovery/salvage",
  "recovery/history",
  "recovery/procedures",
  "recovery/configuration",
  "recovery/backup",
  "recovery/diagnosis",
  "cli/backup",
])("the linter refuses threads, child processes and connections in core/%s", (name) => {
  // After a move, the rule would cover nothing.
  expect(existsSync(join(project, "core", name))).toBe(true);
  const allowed = 'export { readFileSync } from "node:fs";';
  expect(accepted(filesIn(name, [...STARTS, allowed]))).toEqual([allowed]);
});

it.each([
  ["core/recovery/etcd-files/database/digest.ts", THREAD],
  ["core/recovery/diagnosis/host/host.ts", EXEC_FILE],
])("the linter allows %s only its own exception", (path, allowed) => {
  expect([THREAD, EXEC_FILE, SPAWN].flatMap((text) => accepted([[path, text]]))).toEqual([allowed]);
});

it("the linter refuses connections in a file that may start programs", () => {
  const connections = ['export { connect } from "node:net";', 'export { request } from "node:http";'];
  expect(accepted(filesIn("hosts/real-etcd", [...connections, SPAWN]))).toEqual([SPAWN]);
});
