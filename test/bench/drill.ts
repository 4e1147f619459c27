/** The time from the UI's Start until a kubeadm drill is open, with and without a lab that was prepared in advance. */
import { spawn } from "node:child_process";
import { on, once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { WebSocket } from "ws";
import type { Args, Reply, ServedBy } from "../../core/contract/commands.ts";
import type { Figures } from "./figures.ts";
import { builtProgram } from "./pair.ts";
import { lookAt } from "./telemetry-cost.ts";

const DRILLS = ["exam-restore", "replace-control-plane"];
/** How long the learner reads the drill's description. */
const READING_S = 10;

let commands = 0;

async function call<K extends ServedBy<"drills">>(socket: WebSocket, name: K, args: Args<K>): Promise<Reply<K>> {
  const id = ++commands;
  socket.send(JSON.stringify({ type: "command", id, name, args }));
  for await (const [data] of on(socket, "message", { close: ["close"] })) {
    const frame = JSON.parse(String(data)) as { id?: number; value?: Reply<K> };
    if (frame.id !== id) continue;
    if (frame.value === undefined) throw new Error(`${name}: ${String(data)}`);
    return frame.value;
  }
  throw new Error("the lab closed the connection");
}

async function timeUntilOpen(socket: WebSocket, name: string): Promise<number> {
  const begun = performance.now();
  await call(socket, "drill.start", { name, seed: 0 });
  let now = await call(socket, "drill.now", { after: -1 });
  while (now.drill?.phase === "set-up") now = await call(socket, "drill.now", { after: now.version });
  const ms = performance.now() - begun;
  if (now.drill?.phase !== "open") throw new Error(`the drill ${name} did not start: ${now.drill?.problem}`);
  await call(socket, "drill.leave", {});
  return ms;
}

export async function drillStarts(figures: Figures, rounds: number): Promise<void> {
  const directory = mkdtempSync(join(tmpdir(), "quorum-lab-bench-"));
  const lab = spawn(builtProgram("quorum-lab"), ["start", "--no-open", "--lab", join(directory, "lab")], {
    stdio: ["ignore", "pipe", "inherit"],
    env: { ...process.env, XDG_DATA_HOME: directory },
  });
  const exited = once(lab, "exit");
  try {
    let output = "";
    lab.stdout.on("data", (chunk: Buffer) => (output += chunk.toString()));
    while (!/^m3\t/m.test(output) && lab.exitCode === null) await sleep(20);
    const socket = await lookAt(/Quorum Lab: (\S+)/.exec(output)![1]!);
    const measure = async (name: string, when: string): Promise<void> =>
      figures.note(false, `kubeadm drill ${name}: started ${when}`, "ms", "lower", await timeUntilOpen(socket, name));
    for (let round = 0; round < rounds; round++)
      for (const name of DRILLS) {
        await measure(name, "at once");
        await call(socket, "drill.prepare", { name });
        await sleep(READING_S * 1000);
        await measure(name, `${READING_S} s after it was selected`);
      }
    socket.close();
  } finally {
    lab.kill("SIGINT");
    await exited;
    rmSync(directory, { recursive: true, force: true });
  }
}
