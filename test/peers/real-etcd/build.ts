/** `npm run real-etcd`: builds what is not there yet of each pinned release, and etcd 3.4's end-to-end suite. Wants Go and its module proxy. */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { SUITE_FROM, buildSuite } from "../e2e-suite.ts";
import { type Release, isBuilt, pinnedReleases } from "./releases.ts";

/** @returns why there are no programs, or undefined */
function build(release: Release): string | undefined {
  const { version, modules, folder } = release;
  mkdirSync(dirname(folder), { recursive: true });
  // a build that is cut short, or another one at the same time, leaves no half folder behind
  const unfinished = mkdtempSync(`${folder}.`);
  try {
    // `tool` means all programs that go.mod names; without cgo, as etcd's own releases are
    const { status, error } = spawnSync("go", ["build", "-trimpath", "-ldflags=-s -w", "-o", `${unfinished}/`, "tool"], {
      cwd: modules,
      env: { ...process.env, CGO_ENABLED: "0" },
      stdio: ["ignore", "inherit", "inherit"],
    });
    if (error !== undefined) return error.message;
    if (status !== 0) return `go build of etcd ${version} failed`;
    renameSync(join(unfinished, "server"), join(unfinished, "etcd"));
    if (!isBuilt(release)) renameSync(unfinished, folder);
    return undefined;
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
  }
}

for (const release of pinnedReleases) {
  const failure = isBuilt(release) ? undefined : build(release);
  if (failure !== undefined) process.exitCode = 1;
  process.stdout.write(`etcd ${release.version}: ${failure ?? release.folder}\n`);
}

const suite = await buildSuite().catch((error: Error) => {
  process.exitCode = 1;
  return error.message;
});
process.stdout.write(`etcd 3.4's end-to-end suite: ${suite ?? SUITE_FROM}\n`);
