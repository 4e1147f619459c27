/** Times a built program, and notes its CPU time and its peak memory. */
import { readFileSync, writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { runUntilExit } from "../peers/harness/run.ts";
import type { Figures } from "./figures.ts";
import { builtProgram } from "./pair.ts";

/** For Node's --require: makes a program print its peak resident memory in kB when it exits. */
const MEMORY_REPORTER = `if (require("node:worker_threads").isMainThread)
  process.on("exit", () => console.error("peak " + process.resourceUsage().maxRSS));`;

/** The JSON of all pods is too large for a string, so the shell redirects the output. */
const TIMED = 'TIMEFORMAT="times %3R %3U %3S"; time "$@" > "$0"';

export interface Command {
  readonly args: readonly string[];
  /** default: quorum-lab */
  readonly program?: string;
  /** further variables */
  readonly env?: NodeJS.ProcessEnv;
  /** default: 0 */
  readonly exitCode?: number;
  /** Without it, the output is discarded. */
  readonly prints?: RegExp;
}

interface Timing {
  readonly ms: number;
  /** with the processes that it has started, such as a lab's members */
  readonly cpuMs: number;
  /** of the program's own process; NaN unless it is a Node.js program */
  readonly megabytes: number;
  readonly stdout: string;
}

export class Stopwatch {
  private readonly env: NodeJS.ProcessEnv;

  /** @param directory also takes the place of the user's data directory */
  constructor(
    readonly figures: Figures,
    readonly directory: string,
  ) {
    const reporter = join(directory, "peak-memory.cjs");
    writeFileSync(reporter, MEMORY_REPORTER);
    const NODE_OPTIONS = `--require ${JSON.stringify(reporter)}`;
    this.env = {
      ...process.env,
      ETCDCTL_API: "3",
      XDG_DATA_HOME: directory,
      LC_NUMERIC: "C",
      QUORUM_LAB_KUBECTL: "own",
      NODE_OPTIONS,
    };
  }

  async measure(name: string, command: Command): Promise<Timing> {
    const timing = await this.time(command);
    this.figures.note(false, name, "ms", "lower", timing.ms);
    this.figures.note(false, `${name}: CPU time`, "ms", "lower", timing.cpuMs);
    this.figures.note(false, `${name}: peak memory`, "MB", "lower", timing.megabytes);
    return timing;
  }

  /** @throws Error if the command has another result than expected */
  async time(command: Command): Promise<Timing> {
    const { program = builtProgram("quorum-lab"), args, exitCode = 0, prints } = command;
    const env = { ...this.env, ...command.env };
    const output = prints === undefined ? devNull : join(this.directory, "output.txt");
    const { code, stderr } = await runUntilExit("bash", ["-c", TIMED, output, program, ...args], { env });
    const stdout = readFileSync(output, "utf8");
    if (code !== exitCode || prints?.test(stdout) === false)
      throw new Error(`${args.join(" ")}: unexpected result, with exit code ${code}\n${stdout}${stderr}`);
    const [ms, user, system] = /times (.*)\n$/
      .exec(stderr)![1]!
      .split(" ")
      .map((seconds) => Number(seconds) * 1000);
    // A program exits after the processes that it has started.
    const peak = [...stderr.matchAll(/^peak (\d+)$/gm)].at(-1)?.[1];
    return { ms: ms!, cpuMs: user! + system!, megabytes: Number(peak) / 1024, stdout };
  }
}
