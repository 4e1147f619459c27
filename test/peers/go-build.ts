/** Builds reference programs from their Go modules. Needs Go and its module proxy. */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { type GoPrograms, isBuilt } from "./go-programs.ts";

/** @returns why the programs could not be built, or undefined */
function build(programs: GoPrograms): string | undefined {
  const { modules, directory, variables = {} } = programs;
  const settings = Object.entries(variables).map(([name, value]) => ` -X ${name}=${value}`);
  // The linker drops the debug data, so the compiler need not spend time on it.
  const flags = [`-ldflags=-s -w${settings.join("")}`, "-gcflags=all=-dwarf=false"];
  mkdirSync(dirname(directory), { recursive: true });
  // an interrupted or concurrent build must not leave an incomplete directory
  const unfinished = mkdtempSync(`${directory}.`);
  try {
    // `tool` means all programs that go.mod names; without cgo, as their own releases are
    const { status, error } = spawnSync("go", ["build", "-trimpath", ...flags, "-o", `${unfinished}/`, "tool"], {
      cwd: modules,
      // The compiler is a Go program too, and fewer garbage collections make it faster.
      // The published builds have the encoding/json of Go 1.26 or earlier, whose error messages differ from those of 1.27.
      env: { GOGC: "400", ...process.env, CGO_ENABLED: "0", GOEXPERIMENT: "nojsonv2" },
      stdio: ["ignore", "inherit", "inherit"],
    });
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

/** Builds the programs that are missing, and prints their directories. A failure sets the exit code. */
export function buildAll(all: readonly (readonly [name: string, programs: GoPrograms])[]): void {
  for (const [name, programs] of all) {
    const failure = isBuilt(programs) ? undefined : build(programs);
    if (failure !== undefined) process.exitCode = 1;
    process.stdout.write(`${name}: ${failure ?? programs.directory}\n`);
  }
}
