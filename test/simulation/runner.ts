/** Runs seeds in parallel worker processes. A worker that exceeds the time limit is killed, and its seed fails. */
import { type ChildProcess, fork } from "node:child_process";
import { rmSync } from "node:fs";
import { bundleWorker, project } from "./bundle.ts";
import type { Bug } from "./bugs/bug.ts";
import { limitProcess } from "./limit.ts";
import type { Outcome } from "./run-seed.ts";
import type { SeedRequest } from "./worker.ts";

export interface RunOptions {
  readonly processes: number;
  readonly verbose?: boolean;
  /** file for a recording of the seed */
  readonly record?: string | undefined;
  readonly bug?: Bug | undefined;
  /** time limit for one seed: CPU time if the system reports it, otherwise wall-clock time */
  readonly limitMs?: number;
  /** called with each outcome; return true to skip the remaining seeds */
  readonly onOutcome: (outcome: Outcome) => boolean | void;
}

/** Almost all allocations are short-lived: a larger young generation saves a seventh of the time. */
const WORKER_FLAGS = ["--enable-source-maps", "--min-semi-space-size=32", "--max-semi-space-size=64"];

type Seed = Pick<SeedRequest, "scenario" | "seed">;

const failed = ({ scenario, seed }: Seed, promise: string, detail: string): Outcome => ({
  scenario,
  seed,
  broken: { promise, detail },
  events: 0,
  simulatedMs: 0,
  answered: 0,
  digest: "",
});

export async function runSeeds(
  seeds: Iterable<Seed>,
  { processes, verbose = false, record, bug, limitMs = 120_000, onOutcome }: RunOptions,
): Promise<void> {
  const program = await bundleWorker(bug);
  const left = seeds[Symbol.iterator]();
  let enough = false;
  const dead = new Set<ChildProcess>();
  const runOne = (child: ChildProcess, seed: Seed): Promise<Outcome> =>
    new Promise((resolve) => {
      const over = (outcome: Outcome): void => {
        stopLimit();
        child.removeAllListeners();
        resolve(outcome);
      };
      const stopLimit = limitProcess(child, limitMs, () => {
        child.kill("SIGKILL");
        dead.add(child);
        over(failed(seed, "every seed terminates", `not within ${limitMs / 1000} s`));
      });
      child.once("message", (outcome) => over(outcome as Outcome));
      child.once("exit", (code, signal) => {
        dead.add(child);
        over(failed(seed, "the simulator itself", `exited with ${code ?? signal}`));
      });
      child.send({ ...seed, verbose, record } satisfies SeedRequest);
    });
  const worker = async (): Promise<void> => {
    let child: ChildProcess | undefined;
    for (let next = left.next(); next.done !== true && !enough; next = left.next()) {
      if (child === undefined || dead.has(child)) child = fork(program, { cwd: project, execArgv: WORKER_FLAGS });
      if (onOutcome(await runOne(child, next.value)) === true) enough = true;
    }
    child?.kill();
  };
  try {
    await Promise.all(Array.from({ length: processes }, worker));
  } finally {
    rmSync(program, { force: true });
  }
}
