/** Starts dist/bin/quorum-lab for tests. */
import { spawn, type SpawnOptionsWithoutStdio, spawnSync, type SpawnSyncOptions } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { outcomeOf, run, type RunOptions } from "../peers/harness/run.ts";

const bin = fileURLToPath(new URL("../../dist/bin", import.meta.url));

/** For a test that starts it through another program, such as a shell. */
export const QUORUM_LAB = join(bin, "quorum-lab");

/** The programs that are not built. Suites that need them are skipped, with `needs` appended to their name. */
export const missing = ["quorum-lab", "etcd", "etcdctl", "etcdutl"].filter((name) => !existsSync(join(bin, name)));
export const needs =
  missing.length === 0 ? "" : ` (skipped: dist/bin/${missing.join(", dist/bin/")} not built; npm run build)`;

export interface Finished {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

/** Runs it until it exits, with any exit code. */
export const quorumLab = (args: readonly string[], options?: RunOptions) =>
  outcomeOf(process.execPath, [QUORUM_LAB, ...args], options);

/** Like `quorumLab`. @throws unless it exits with 0 */
export const quorumLabOrThrow = (args: readonly string[], options?: RunOptions) =>
  run(process.execPath, [QUORUM_LAB, ...args], options);

/** Like `quorumLab`, but it blocks this process. */
export const quorumLabSync = (args: readonly string[], options: SpawnSyncOptions = {}) =>
  spawnSync(process.execPath, [QUORUM_LAB, ...args], { maxBuffer: Infinity, ...options, encoding: "utf8" });

interface StartOptions extends Pick<SpawnOptionsWithoutStdio, "cwd" | "env" | "timeout"> {
  readonly nodeFlags?: readonly string[];
}

/** Starts it with pipes, for a test that acts while it runs. `text` is its output so far. */
export function start(args: readonly string[], { nodeFlags = [], ...options }: StartOptions = {}) {
  const child = spawn(process.execPath, [...nodeFlags, QUORUM_LAB, ...args], options);
  const text = { out: "", err: "" };
  child.stdout.on("data", (data: Buffer) => (text.out += data.toString()));
  child.stderr.on("data", (data: Buffer) => (text.err += data.toString()));
  // Unlike "close", this does not wait for descendants that share its pipes.
  const exited = new Promise<void>((resolve) => child.on("exit", () => resolve()));
  const finished = new Promise<Finished>((resolve) => child.on("close", (code) => resolve({ code, ...text })));
  const stop = (signal: NodeJS.Signals = "SIGTERM"): Promise<void> => {
    child.kill(signal);
    return exited;
  };
  return { child, text, finished, stop };
}

export function sh(script: string, ...options: string[]): Promise<Finished> {
  const { child, finished } = start(["sh", ...options, "-"]);
  child.stdin.end(script);
  return finished;
}

export function alive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}
