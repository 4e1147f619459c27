/**
 * Measures the time from Enter to the next prompt, in a simulated host's terminal and in real bash with the local
 * tools. Both query the same member.
 */
import { spawn, spawnSync } from "node:child_process";
import { ShellSession } from "../../core/userland/shell-session.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import type { Figures } from "./figures.ts";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { createLab, spawnNodeMember } from "../../core/lab/index.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { ourEtcd } from "../peers/harness/programs.ts";
import { hasReal, referenceEtcd } from "./pair.ts";

/** each line, and how many times it is run per round */
const LINES: readonly (readonly [line: string, times: number])[] = [
  ["true", 200],
  ["ls /etc > /dev/null", 50],
  ["etcdctl get a > /dev/null", 50],
  ["echo a b | grep b | cut -d' ' -f1 > /dev/null", 30],
  ["for i in {1..1000}; do echo $i x | awk '{print $1}'; done > /dev/null", 1],
];

/** Lines of a long session, after which the first two are timed again. */
const SESSION = 10_000;

/** Runs one line and resolves when the next could be typed. */
type Type = (line: string) => Promise<void>;

async function timed(type: Type, line: string, times: number): Promise<number> {
  await type(line);
  const begun = performance.now();
  for (let count = 0; count < times; count++) await type(line);
  return (performance.now() - begun) / times;
}

/** A bash that reads commands from a pipe and signals when each has finished. */
function realBash(endpoint: string): { readonly type: Type; readonly end: () => void } {
  const PATH = [...(referenceEtcd === undefined ? [] : [dirname(referenceEtcd.etcdctl)]), process.env.PATH].join(
    delimiter,
  );
  const bash = spawn("bash", ["--norc"], {
    stdio: ["pipe", "pipe", "ignore"],
    env: { ...process.env, PATH, ETCDCTL_ENDPOINTS: endpoint },
  });
  let done = (): void => undefined;
  bash.stdout.on("data", (data: Buffer) => {
    if (data.includes("\x01")) done();
  });
  const type: Type = (line) =>
    new Promise((resolve) => {
      done = resolve;
      bash.stdin.write(`${line}\nprintf '\\001'\n`);
    });
  return { type, end: () => bash.stdin.end() };
}

export async function shellFigures(figures: Figures, rounds: number): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-bench-"));
  const lab = await createLab({
    directory,
    name: "bench",
    members: 1,
    version: "0",
    clock: nodeClock,
    spawnMember: spawnNodeMember,
    etcdProgram: await ourEtcd(),
    programs: labPrograms,
  });
  const host = lab.world.host("m1")!;
  const session = new ShellSession({ world: lab.world, host, terminal: new CapturingTerminal(), interactive: true });
  const ours: Type = async (line) => {
    if ((await session.run(line, new AbortController().signal)) !== 0) throw new Error(`command failed: ${line}`);
  };
  const real = spawnSync("bash", ["--norc", "-c", ":"]).status === 0 ? realBash(host.clientUrl) : undefined;
  const measure = async (lines: typeof LINES, when: string): Promise<void> => {
    for (let round = 0; round < rounds; round++) {
      for (const [line, times] of lines) {
        const name = `terminal${when}: ${line.replace(" > /dev/null", "")}`;
        figures.note(false, name, "ms", "lower", await timed(ours, line, times));
        if (real !== undefined && (hasReal || !line.startsWith("etcdctl")))
          figures.note(true, name, "ms", "lower", await timed(real.type, line, times));
      }
    }
  };
  try {
    lab.start();
    await lab.waitForLeader(30_000);
    await ours("etcdctl put a 1");
    await measure(LINES, "");
    for (let at = 0; at < SESSION; at++)
      for (const type of [ours, real?.type])
        await type?.(at % 20 === 0 ? "ls / > /dev/null & wait" : `v${at % 100}=${at}`);
    await measure(LINES.slice(0, 2), `, after ${SESSION} lines`);
  } finally {
    real?.end();
    await session.close();
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  }
}
