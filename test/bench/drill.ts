/** The time from `quorum-lab drill run` until a kubeadm drill runs the learner's first command. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import type { Figures } from "./figures.ts";
import { builtProgram } from "./pair.ts";

const DRILLS = ["exam-restore", "replace-control-plane"];
const MARKER = "the drill is ready";

async function timeUntilReady(drill: string): Promise<number> {
  const begun = performance.now();
  const child = spawn(builtProgram("quorum-lab"), ["drill", "run", drill, "--seed", "1", "--solution", "-"], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const exited = once(child, "exit");
  // The sleep keeps the drill from being graded before it is interrupted.
  child.stdin.end(`echo ${MARKER}; sleep 60\n`);
  try {
    for await (const line of createInterface(child.stdout)) if (line === MARKER) return performance.now() - begun;
    throw new Error(`the drill ${drill} did not start`);
  } finally {
    child.kill("SIGINT");
    await exited;
  }
}

export async function drillStarts(figures: Figures, rounds: number): Promise<void> {
  for (let round = 0; round < rounds; round++)
    for (const drill of DRILLS)
      figures.note(false, `kubeadm drill ${drill}: time until ready`, "ms", "lower", await timeUntilReady(drill));
}
