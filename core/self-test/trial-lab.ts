/** A lab that the self-test starts, with waits that end as soon as one of its processes crashes. */
import { basename } from "node:path";
import { pause } from "../base/platform/pause.ts";
import type { LabShape } from "../contract/labs/state.ts";
import { createLab, type Lab, type LabOptions, type MemberProcess, type MemberSpawn } from "../lab/index.ts";
import { labPrograms } from "../userland/programs.ts";
import { runScript } from "../userland/script-runner.ts";
import { CapturingTerminal } from "../userland/terminal.ts";

export type TrialOptions = Pick<LabOptions, "version" | "clock" | "spawnMember" | "etcdProgram">;

/** What has not happened by then hangs, however busy the computer is. */
const HANG_MS = 180_000;
const POLL_MS = 200;
/** An API server exits if etcd is late, and is restarted. So only its repeated exit is a failure. */
const APISERVER_CRASHES_MAX = 3;
const OUTPUT_CHARS_KEPT = 16_384;

export class TrialLab {
  private opened: Lab | undefined;
  private readonly running = new Set<Pick<MemberProcess, "kill">>();
  private readonly crashed = new AbortController();
  private readonly signal: AbortSignal;
  private apiserverCrashes = 0;
  /** the last error of a script or a process, for the message of a timeout */
  private lastError = "";

  constructor(
    private readonly options: TrialOptions,
    canceled: AbortSignal,
  ) {
    this.signal = AbortSignal.any([canceled, this.crashed.signal]);
  }

  get lab(): Lab {
    return this.opened!;
  }

  async start(directory: string, shape: LabShape, otherBlocks: ReadonlySet<number>): Promise<void> {
    this.opened = await createLab({
      ...this.options,
      spawnMember: (spawn) => this.spawn(spawn),
      programs: labPrograms,
      name: "self-test",
      members: shape.voters,
      directory,
      shape,
      otherBlocks,
    });
    this.opened.start();
  }

  /** @throws Error on a timeout, a crash or a cancellation */
  async until(what: string, holds: (signal: AbortSignal) => boolean | Promise<boolean>): Promise<void> {
    const late = new AbortController();
    const timer = setTimeout(() => late.abort("SIGTERM"), HANG_MS);
    const signal = AbortSignal.any([this.signal, late.signal]);
    this.lastError = "";
    try {
      while (!signal.aborted) {
        if ((await holds(signal)) && !signal.aborted) return;
        await pause(POLL_MS, signal);
      }
    } finally {
      clearTimeout(timer);
    }
    if (this.crashed.signal.aborted) throw new Error(this.lastError);
    this.signal.throwIfAborted();
    throw new Error(`timed out after ${HANG_MS / 1000} s, waiting for ${what}. ${this.lastError}`);
  }

  /** Repeats a script on m1 until it succeeds, and prints `expected` if that is given. */
  untilScript(what: string, script: string, expected?: string): Promise<void> {
    return this.until(what, async (signal) => {
      const output = await this.attempt(script, signal);
      return output !== undefined && (expected === undefined || output === expected);
    });
  }

  /** Runs a script on m1 that cannot be repeated. @throws Error if it fails */
  runOnce(what: string, script: string): Promise<void> {
    return this.until(what, async (signal) => {
      if ((await this.attempt(script, signal)) !== undefined) return true;
      if (signal.aborted) return false;
      throw new Error(`${what} failed: ${this.lastError}`);
    });
  }

  async close(): Promise<void> {
    await this.opened?.close("discard");
  }

  /** For a process that is exiting, and cannot wait for `close`. */
  killProcesses(): void {
    for (const child of this.running) child.kill("SIGKILL");
  }

  /** @returns the script's output; undefined if it failed */
  private async attempt(script: string, signal: AbortSignal): Promise<string | undefined> {
    const { world } = this.lab;
    const terminal = new CapturingTerminal();
    const status = await runScript(`set -e\n${script}`, { world, host: world.host("m1")!, terminal }, signal);
    if (status === 0) return terminal.stdout.toString().trim();
    if (!signal.aborted) this.lastError = errorLine(terminal.stderr.toString());
    return undefined;
  }

  private spawn<Order, Word>(spawn: MemberSpawn): MemberProcess<Order, Word> {
    const program = basename(spawn.program);
    const child = this.options.spawnMember<Order, Word>(spawn);
    let output = "";
    let wasSignaled = false;
    this.running.add(child);
    child.onOutput((data) => {
      output += data.toString();
      // Only whole lines are dropped, because a part of a path would not be recognized as personal data.
      if (output.length > OUTPUT_CHARS_KEPT) output = output.slice(output.lastIndexOf("\n", OUTPUT_CHARS_KEPT / 2) + 1);
    });
    child.onExit((code, signal, failure) => {
      this.running.delete(child);
      if (wasSignaled || code === 0 || this.signal.aborted) return;
      const end = signal === null ? `exited with code ${code}` : `was killed by ${signal}`;
      const words = signal === "SIGKILL" ? "" : errorLine(output);
      this.lastError = failure ?? `${program} ${end}${words === "" ? "" : `: ${words}`}`;
      if (program === "etcd" || ++this.apiserverCrashes >= APISERVER_CRASHES_MAX) this.crashed.abort("SIGTERM");
    });
    return {
      pid: child.pid,
      send: (order) => child.send(order),
      onWord: (listener) => child.onWord(listener),
      onOutput: (listener) => child.onOutput(listener),
      onExit: (listener) => child.onExit(listener),
      kill(signal) {
        wasSignaled = true;
        return child.kill(signal);
      },
    };
  }
}

/** The line that explains an exit. Node.js prints a stack and its version after that line. */
function errorLine(output: string): string {
  const lines = output.trim().split("\n");
  return lines.findLast((line) => /^\w*Error\b|^FATAL ERROR|"level":"(fatal|panic)"/.test(line)) ?? lines.at(-1)!;
}
