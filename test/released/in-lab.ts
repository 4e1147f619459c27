/** Runs a script in a stored lab, with real members. */
import { resolve } from "node:path";
import { expect } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { createLab, spawnNodeMember } from "../../core/lab/index.ts";
import { outputOf } from "../captured-output.ts";

const LEADER_MS = 60_000;

/** Opens the lab, runs the script on m1, and closes the lab. @returns stdout followed by stderr */
export async function inLab(directory: string, script: string): Promise<string> {
  const lab = await createLab({
    directory,
    name: "released",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: spawnNodeMember,
    etcdProgram: resolve("dist/bin/etcd"),
    programs: labPrograms,
  });
  try {
    lab.start();
    expect(await lab.waitForLeader(LEADER_MS)).toBe(true);
    const terminal = new CapturingTerminal();
    await runScript(script, { world: lab.world, host: lab.machine("m1"), terminal }, new AbortController().signal);
    return outputOf(terminal);
  } finally {
    await lab.close();
  }
}
