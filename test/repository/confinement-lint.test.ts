/** The linter keeps code that runs on a host from going around core/base/platform/confinement. */
import { spawnSync } from "node:child_process";
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";

const project = join(import.meta.dirname, "../..");

const BYPASSES = [
  'export { readFileSync } from "node:fs";',
  'export { readFile } from "fs/promises";',
  'export const fs = await import("node:fs");',
  'export const fs = process.getBuiltinModule("fs");',
  'export { connect } from "node:net";',
  'export { connect } from "node:tls";',
  'export { spawn } from "node:child_process";',
  'export { nodeDisk } from "../base/platform/node/disk.ts";',
  'export { replaceFile } from "../base/platform/node/replace-file.ts";',
  'export { unconfined } from "../base/platform/confinement/roots.ts";',
  'export const options = { socketPath: "/run/a" };',
];

it.each(["etcd", "kubernetes", "programs", "userland", "hosts"])(
  "the linter refuses each bypass in core/%s",
  (name) => {
    const copy = mkdtempSync(join(tmpdir(), "quorum-lint-"));
    onTestFinished(() => rmSync(copy, { recursive: true }));
    copyFileSync(join(project, ".oxlintrc.json"), join(copy, ".oxlintrc.json"));
    mkdirSync(join(copy, "core", name), { recursive: true });
    const allowed = 'export { readFileSync } from "../base/platform/permissions/fs.ts";';
    for (const [at, text] of [...BYPASSES, allowed].entries())
      writeFileSync(join(copy, "core", name, `${at}.ts`), text);
    const oxlint = [join(project, "node_modules/oxlint/bin/oxlint"), "--format=unix", "core"];
    const { stdout } = spawnSync(process.execPath, oxlint, { cwd: copy, encoding: "utf8" });
    expect([...BYPASSES, allowed].filter((_, at) => !new RegExp(`[\\\\/]${at}\\.ts:`).test(stdout))).toEqual([allowed]);
  },
);
