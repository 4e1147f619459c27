/**
 * Tests a reintroduced bug that no scenario can reach: builds a copy of the project with the bug, and runs the test
 * that should find it.
 */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import type { UnsimulatedBug } from "./bugs/bug.ts";
import { project, withBug } from "./bundle.ts";

const COPIED = ["core", "renderer", "resources", "test", "tools", "package.json", "tsconfig.json"];
const VITEST = ["node_modules/vitest/vitest.mjs", "run", "--config", "test/vitest.config.ts"];

interface Report {
  readonly testResults: readonly {
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

/** @returns the name of the first failing test, or undefined if none fails */
export function firstFailingTest(bug: UnsimulatedBug): string | undefined {
  const cwd = mkdtempSync(join(tmpdir(), "quorum-lab-bug-"));
  try {
    for (const name of COPIED)
      cpSync(join(project, name), join(cwd, name), {
        recursive: true,
        filter: (path) => basename(path) !== "node_modules",
      });
    symlinkSync(join(project, "node_modules"), join(cwd, "node_modules"), "junction");
    for (const path of new Set(bug.edits.map(({ file }) => join(cwd, file))))
      writeFileSync(path, withBug(path, readFileSync(path, "utf8"), bug));
    execFileSync(process.execPath, ["tools/build.mjs", "--only", "bin", "--without-caches"], { cwd });
    const env = { ...process.env, OUR_ETCD: join(cwd, "dist/bin/etcd") };
    spawnSync(process.execPath, [...VITEST, bug.test, "--bail=1", "--reporter=json", "--outputFile=report.json"], {
      cwd,
      env,
    });
    const { testResults } = JSON.parse(readFileSync(join(cwd, "report.json"), "utf8")) as Report;
    return testResults.flatMap(({ assertionResults }) => assertionResults).find(({ status }) => status === "failed")
      ?.fullName;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
