/**
 * `npm run real-etcd`: builds each pinned etcd release, cfssl and etcd 3.4's end-to-end suite, unless already built.
 * Needs Go and its module proxy.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { SUITE_FROM, buildSuite } from "../e2e-suite.ts";
import { type GoPrograms, isBuilt, oldEtcd, realCfssl } from "../go-programs.ts";
import { allReleases } from "./releases.ts";

/** The linker drops the debug data, so the compiler need not spend time on it. */
const WITHOUT_DEBUG_DATA = ["-ldflags=-s -w", "-gcflags=all=-dwarf=false"];

/** @returns why the programs could not be built, or undefined */
function build(programs: GoPrograms): string | undefined {
  const { modules, directory } = programs;
  mkdirSync(dirname(directory), { recursive: true });
  // an interrupted or concurrent build must not leave an incomplete directory
  const unfinished = mkdtempSync(`${directory}.`);
  try {
    // `tool` means all programs that go.mod names; without cgo, as etcd's own releases are
    const { status, error } = spawnSync(
      "go",
      ["build", "-trimpath", ...WITHOUT_DEBUG_DATA, "-o", `${unfinished}/`, "tool"],
      {
        cwd: modules,
        // The compiler is a Go program too, and fewer garbage collections make it faster.
        env: { GOGC: "400", ...process.env, CGO_ENABLED: "0" },
        stdio: ["ignore", "inherit", "inherit"],
      },
    );
    if (error !== undefined) return error.message;
    if (status !== 0) return "go build failed";
    // Go names a program after its package
    if (existsSync(join(unfinished, "server"))) renameSync(join(unfinished, "server"), join(unfinished, "etcd"));
    if (!isBuilt(programs)) renameSync(unfinished, directory);
    return undefined;
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}

for (const [name, programs] of [
  ...allReleases.map((release) => [`etcd ${release.version}`, release] as const),
  ["etcd 3.5.16", oldEtcd] as const,
  ["cfssl", realCfssl] as const,
]) {
  const failure = isBuilt(programs) ? undefined : build(programs);
  if (failure !== undefined) process.exitCode = 1;
  process.stdout.write(`${name}: ${failure ?? programs.directory}\n`);
}

const suite = await buildSuite().catch((error: Error) => {
  process.exitCode = 1;
  return error.message;
});
process.stdout.write(`etcd 3.4's end-to-end suite: ${suite ?? SUITE_FROM}\n`);
