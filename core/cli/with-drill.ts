/** The temporary lab of a drill that runs without the UI. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nodeClock } from "../base/platform/node/clock.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { SETUP_STEPS, type SetupStep } from "../contract/drills/state.ts";
import { DrillRun, type DrillRunOptions, type Report, StartGate } from "../drills/index.ts";
import type { DrillLabOptions } from "../drills/service/drill-session.ts";
import { spawnNodeMember } from "../lab/index.ts";
import { withInstalledPrograms } from "../userland/programs.ts";
import { etcdProgram } from "./directories.ts";
import { ProgressLine } from "./progress-line.ts";

export const temporaryLabOptions = (version: string): DrillLabOptions => ({
  version,
  clock: nodeClock,
  spawnMember: spawnNodeMember,
  etcdProgram: etcdProgram(),
  programs: withInstalledPrograms(),
});

/** Runs a drill in a temporary lab. @returns undefined if the signal interrupted its setup */
export async function withDrill<T>(
  which: Pick<DrillRunOptions, "library" | "name" | "seed" | "incidents" | "version" | "exam" | "gate" | "onStep">,
  signal: AbortSignal,
  use: (drill: DrillRun) => Promise<T>,
): Promise<T | undefined> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-drill-"));
  let drill: DrillRun | undefined;
  try {
    drill = await DrillRun.prepare({ ...which, ...temporaryLabOptions(which.version), directory }, signal);
    return await use(drill);
  } catch (error) {
    // Whichever step was interrupted reports a failure of its own, such as a cluster without a leader.
    if (drill === undefined && signal.aborted) return undefined;
    throw error;
  } finally {
    await drill?.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

export interface PreparedDrill {
  /** Finishes the setup, runs the drill and deletes its lab. @param onStage gets the current and each later setup step */
  run(onStage: (stage: string) => void): Promise<void>;
  /** Deletes the lab of a drill that was not run. */
  discard(): Promise<void>;
}

/** Like `withDrill`, but `use` is not called before `run`. A setup that has failed by then is repeated. */
export function prepareDrill(
  which: Parameters<typeof withDrill>[0],
  signal: AbortSignal,
  use: (drill: DrillRun) => Promise<void>,
): PreparedDrill {
  const [gate, unwanted] = [new StartGate(), new AbortController()];
  let stage = "";
  let listener: ((stage: string) => void) | undefined;
  const onStep = (step: SetupStep): void => {
    stage = SETUP_STEPS[step];
    listener?.(stage);
  };
  const ended = withDrill({ ...which, gate, onStep }, AbortSignal.any([signal, unwanted.signal]), use);
  let hasFailed = false;
  const closed = ended.catch(() => void (hasFailed = true));
  return {
    run(onStage) {
      listener = onStage;
      if (hasFailed) return withDrill({ ...which, onStep }, signal, use);
      onStage(stage);
      gate.open();
      return ended;
    },
    discard() {
      unwanted.abort("SIGTERM");
      return closed;
    },
  };
}

/** Grading can wait minutes for a check to pass. @returns undefined if the signal interrupts it */
export async function finishUnlessAborted(
  drill: DrillRun,
  solution: string,
  signal: AbortSignal,
): Promise<Report | undefined> {
  if (signal.aborted) return undefined;
  const hurry = (): void => drill.hurry();
  signal.addEventListener("abort", hurry);
  const report = await drill.finish(solution).finally(() => signal.removeEventListener("abort", hurry));
  return signal.aborted ? undefined : report;
}

/** Like `finishUnlessAborted`, and shows on a terminal what the grading waits for. */
export async function gradeWithProgress(
  drill: DrillRun,
  solution: string,
  signal: AbortSignal,
): Promise<Report | undefined> {
  const line = new ProgressLine();
  const unsubscribe = drill.onChange(() => {
    const step = drill.visibleChecks.find(({ running }) => running === true)?.reason;
    line.show(step === undefined ? "Grading" : `Grading: ${plainLine(step)}`);
  });
  try {
    return await finishUnlessAborted(drill, solution, signal);
  } finally {
    unsubscribe();
    line.clear();
  }
}
