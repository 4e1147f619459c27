/** Plays one scenario of `quorum-lab backup rehearse`, unattended or in this terminal. */
import { BackupError } from "../../recovery/etcd-files/index.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { CommandError } from "../../contract/backend.ts";
import type { RealEtcdRelease } from "../../contract/labs/state.ts";
import type { Scenario } from "../../contract/rehearsal/state.ts";
import { DrillSetupError } from "../../drills/index.ts";
import { spawnNodeMember } from "../../lab/index.ts";
import { inspectChoices } from "../../lab/real-etcd/choices.ts";
import type { Rehearsal } from "../../rehearsal/index.ts";
import { withInstalledPrograms } from "../../userland/programs.ts";
import { etcdProgram } from "../directories.ts";
import { runInteractively } from "../drill-shell.ts";
import type { Keyboard } from "../keyboard.ts";
import { openCatalog } from "../run-lab.ts";
import type { BackupCall } from "./command.ts";
import { resultText, stepLine } from "./rehearse-text.ts";

interface PlayOptions {
  readonly call: BackupCall;
  /** prints nothing with --json */
  readonly say: (text: string) => Promise<void>;
  readonly version: string;
  /** undefined with --auto */
  readonly keyboard: Keyboard | undefined;
}

/** @throws BackupError */
export function inspectRelease(directory: string): RealEtcdRelease {
  try {
    return inspectChoices([{ directory, hosts: [] }], [])[0]!;
  } catch (error) {
    throw error instanceof CommandError ? new BackupError("invalid", error.message, { cause: error }) : error;
  }
}

/** The result is in `rehearsal.results`. @returns the ID of its lab, if it is kept @throws BackupError */
export async function playScenario(
  rehearsal: Rehearsal,
  scenario: Scenario,
  { call, say, version, keyboard }: PlayOptions,
): Promise<string[]> {
  const { signal } = call.task;
  const lab = {
    catalog: openCatalog(undefined, version),
    version,
    clock: nodeClock,
    spawnMember: spawnNodeMember,
    etcdProgram: etcdProgram(),
    programs: withInstalledPrograms(),
  };
  const { run, runUnattended, keep } = await rehearsal.prepare(scenario, lab, signal).catch((error: unknown) => {
    throw error instanceof DrillSetupError ? new BackupError("invalid", error.message, { cause: error }) : error;
  });
  try {
    // A failed write to standard output aborts the signal.
    if (keyboard === undefined)
      await runUnattended((_, result) => void (result && say(stepLine(result)).catch(() => undefined)));
    else await runInteractively(run, keyboard, signal);
    signal.throwIfAborted();
    await say(resultText(rehearsal.results.get(scenario)!));
    if (!call.flag("keep")) return [];
    const id = await keep();
    await say(`The lab is kept, with your data. Open it with: quorum-lab --lab ${id}\n`);
    return [id];
  } finally {
    await run.close();
  }
}
