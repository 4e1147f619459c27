/** Plays one scenario of `quorum-lab backup rehearse`, unattended or in this terminal. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { BackupError } from "../../backup/backup-error.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { CommandError } from "../../contract/backend.ts";
import type { RealEtcdRelease } from "../../contract/labs.ts";
import type { Scenario } from "../../contract/rehearsal.ts";
import { DrillSetupError } from "../../drills/index.ts";
import { spawnNodeMember } from "../../lab/index.ts";
import { inspectChoices } from "../../lab/real-etcd/choices.ts";
import type { Rehearsal } from "../../rehearsal/index.ts";
import { withInstalledPrograms } from "../../userland/programs.ts";
import { etcdProgram } from "../directories.ts";
import { runInteractively } from "../run-drill.ts";
import { openCatalogue } from "../run-lab.ts";
import type { BackupCall } from "./command.ts";
import { resultText, stepLine } from "./rehearse-text.ts";

interface PlayOptions {
  readonly call: BackupCall;
  /** prints nothing with --json */
  readonly say: (text: string) => Promise<void>;
  readonly version: string;
}

/** @throws BackupError */
export function inspectRelease(directory: string): RealEtcdRelease {
  try {
    return inspectChoices([{ directory, hosts: [] }], [])[0]!;
  } catch (error) {
    throw error instanceof CommandError ? new BackupError("invalid", error.message, { cause: error }) : error;
  }
}

/** The result is in `rehearsal.results`. @returns the name of its lab, if it is kept @throws BackupError */
export async function playScenario(
  rehearsal: Rehearsal,
  scenario: Scenario,
  { call, say, version }: PlayOptions,
): Promise<string[]> {
  const { signal } = call.task;
  const catalogue = openCatalogue(undefined, version);
  // Removes the copy that a killed rehearsal has left.
  await catalogue.sweep();
  // Not in the system's temporary directory, which may be in memory.
  const temporary = catalogue.temporaryDirectory();
  const folder = join(temporary.path, "lab");
  try {
    mkdirSync(folder, { mode: 0o700 });
    const lab = { version, clock: nodeClock, spawnMember: spawnNodeMember, etcdProgram: etcdProgram() };
    const { run, runUnattended } = await rehearsal.prepare(
      scenario,
      { ...lab, folder, programs: withInstalledPrograms(), otherBlocks: catalogue.otherBlocks("rehearsal") },
      signal,
    );
    try {
      if (call.flag("auto"))
        await runUnattended((_, result) => void (result && say(stepLine(result)).catch(() => undefined)));
      else await runInteractively(run, signal);
      signal.throwIfAborted();
      await say(resultText(rehearsal.results.get(scenario)!));
      if (call.flag("keep")) await run.lab.close("keep");
    } finally {
      await run.close();
    }
    if (!call.flag("keep")) return [];
    const name = await catalogue.adopt(folder, `rehearsal-${scenario}`, rehearsal.realEtcd && [rehearsal.realEtcd]);
    await say(`The lab is kept, with your data. Open it with: quorum-lab --lab ${name}\n`);
    return [name];
  } catch (error) {
    throw error instanceof DrillSetupError ? new BackupError("invalid", error.message, { cause: error }) : error;
  } finally {
    await temporary.remove();
  }
}
