/** Registers a linter or another check of the repository as a test. */
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { delimiter, join } from "node:path";
import { expect, it } from "vitest";

const project = join(import.meta.dirname, "../..");
/** oxlint finds its type checker on the PATH, which Windows spells differently. */
const PATH = Object.keys(process.env).find((name) => name.toUpperCase() === "PATH") ?? "PATH";
const env = { ...process.env, [PATH]: [join(project, "node_modules", ".bin"), process.env[PATH]].join(delimiter) };
const NODE_FLAGS = process.execArgv.filter((flag) => /^--(max-semi-space-size|interrupt-budget)=/.test(flag));

/** The script behind a package's command. Windows cannot start the files in node_modules/.bin without a shell. */
export function bin(name: string, from: string = name): string {
  const directory = join(project, "node_modules", from);
  const manifest = JSON.parse(readFileSync(join(directory, "package.json"), "utf8"));
  return join(directory, typeof manifest.bin === "string" ? manifest.bin : manifest.bin[name]);
}

/** @param args of Node: a script that exits with 0 if it finds nothing */
export function check(title: string, ...args: string[]): void {
  // A check reads files and waits for nothing, so a time limit could only measure the computer's speed.
  it(title, { timeout: 0 }, async () => {
    const findings = await new Promise<string | undefined>((resolve) =>
      execFile(process.execPath, [...NODE_FLAGS, ...args], { cwd: project, env }, (error, stdout) =>
        resolve(error === null ? undefined : `${stdout}${error.message}`),
      ),
    );
    expect(findings === undefined, findings).toBe(true);
  });
}
