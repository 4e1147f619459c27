/** quorum-lab sh: runs a script in a lab's shell, without the UI. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SELF_TEST_ADVICE } from "../contract/self-test/report.ts";
import { createLab, spawnNodeMember } from "../lab/index.ts";
import { mayElectLeader } from "../lab/faults/quorum.ts";
import { hasLab } from "../lab/library/lab-file.ts";
import { nodeClock } from "../base/platform/node/clock.ts";
import { withInstalledPrograms } from "../userland/programs.ts";
import { runScript } from "../userland/script-runner.ts";
import { UsageError } from "./syntax/usage-error.ts";
import type { ShArguments } from "./arguments.ts";
import { etcdProgram, otherApiserver } from "./directories.ts";
import { processTerminal } from "./process-terminal.ts";
import { ProgressLine } from "./progress-line.ts";
import { openCatalog } from "./run-lab.ts";
import { resolveLabDirectory } from "./resolve-lab.ts";
import { readScript } from "./script-file.ts";
import { discardInputAtExit } from "./unread-input.ts";

const LEADER_WAIT_MS = 30_000;
/** The shorter wait for a lab that was closed without a quorum. */
const NO_QUORUM_WAIT_MS = 5000;

/** @returns the last command's exit code; 130 when it was interrupted */
export async function runSh(args: ShArguments, version: string, signal: AbortSignal): Promise<number> {
  discardInputAtExit();
  const script = "line" in args.script ? args.script.line : await readScript(args.script.file, signal);
  if (script === undefined) return 130;
  const fresh = args.lab === undefined;
  const catalog = args.lab === undefined ? undefined : openCatalog(args.library, version);
  const directory =
    args.lab === undefined || catalog === undefined
      ? mkdtempSync(join(tmpdir(), "quorum-lab-"))
      : resolveLabDirectory(args.lab, catalog);
  const terminal = processTerminal();
  const progress = new ProgressLine();
  const note = (text: string): void => (progress.clear(), terminal.err(`lab: ${text}\n`));
  try {
    if (!fresh && !hasLab(directory)) note(`the lab "${args.lab}" does not exist; creating it in ${directory}`);
    progress.show("Starting the lab");
    const lab = await createLab({
      directory,
      ...(catalog !== undefined && { otherBlocks: catalog.otherBlocks(catalog.idOf(directory)) }),
      realEtcd: catalog?.realEtcdIn(directory) ?? [],
      onDiskNotice: note,
      keepsHistory: !fresh,
      name: "script",
      members: args.members,
      version,
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: etcdProgram(),
      ...otherApiserver(),
      programs: withInstalledPrograms(),
    });
    try {
      const host = lab.world.host(args.host);
      if (host === undefined)
        throw new UsageError(`no host ${args.host} in this lab: ${lab.world.hostNames().join(", ")}`);
      for (const notice of lab.notices) note(notice);
      lab.start();
      await lab.whenRestored(signal);
      const expected = lab.hosts.some((one) => one.member.pid !== undefined);
      const waitMs = mayElectLeader(lab.hosts, lab.faults.active()) ? LEADER_WAIT_MS : NO_QUORUM_WAIT_MS;
      if (expected && !(await lab.waitForLeader(waitMs, signal)) && !signal.aborted) {
        note("no member is serving; running the script anyway");
        if (lab.hosts.every((one) => one.view().raft === null)) note(SELF_TEST_ADVICE);
      } else if (!(await lab.whenFounded(LEADER_WAIT_MS, signal)) && !signal.aborted) {
        note("the lab's learners and users are not all created yet; running the script anyway");
      }
      progress.clear();
      if (signal.aborted) return 130;
      return await runScript(script, { world: lab.world, host, terminal }, signal);
    } finally {
      await lab.close(fresh ? "discard" : "keep");
    }
  } finally {
    progress.clear();
    terminal.release();
    if (fresh) rmSync(directory, { recursive: true, force: true });
  }
}
