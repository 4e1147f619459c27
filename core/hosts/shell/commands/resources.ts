/** free, uname and arch: what a host has of memory, and what it is. All hosts of a lab share this machine's. */
import { freemem, totalmem } from "node:os";
import { BUILD, MACHINE, RELEASE } from "../../kernel/machine.ts";
import { SWAP_BYTES, usedSwaps } from "../../kernel/settings.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { type Tool, tool } from "./tool.ts";

/** Upwards, as free rounds. */
function human(bytes: number, unit = ""): string {
  const units = ["", "K", "M", "G", "T"];
  const step = Math.max(0, Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10)));
  const value = bytes / 1024 ** step;
  return `${value < 10 && step > 0 ? (Math.ceil(value * 10) / 10).toFixed(1) : Math.ceil(value)}${units[step]!}${step > 0 ? unit : ""}`;
}

const free: ShellCommand = (io, shell) => {
  const flag = io.argv.join(" ");
  const unit = flag.includes("g") ? 1024 ** 3 : flag.includes("m") ? 1024 ** 2 : flag.includes("b") ? 1 : 1024;
  const shown = (bytes: number): string => (flag.includes("h") ? human(bytes, "i") : String(Math.floor(bytes / unit))).padStart(12);
  const [total, left, swap] = [totalmem(), freemem(), usedSwaps(shell.host.files).length * SWAP_BYTES];
  io.stdout.write(`${" ".repeat(7)}${["total", "used", "free", "shared", "buff/cache", "available"].map((name) => name.padStart(12)).join("")}\n`);
  io.stdout.write(`Mem:   ${[total, total - left, left, 0, 0, left].map(shown).join("")}\nSwap:  ${[swap, 0, swap].map(shown).join("")}\n`);
  return Promise.resolve(0);
};

const UNAME = "a,all s,kernel-name n,nodename r,kernel-release v,kernel-version m,machine p,processor i,hardware-platform o,operating-system";

function uname(call: Tool): void {
  call.noMoreThan(0);
  const parts = { s: "Linux", n: call.shell.host.name, r: RELEASE, v: BUILD, m: MACHINE, p: "unknown", i: "unknown", o: "GNU/Linux" };
  const asked = Object.entries(parts).flatMap(([flag, text]) => ((call.has("a") ? text !== "unknown" : call.has(flag)) ? [text] : []));
  call.write(`${asked.join(" ") || parts.s}\n`);
}

export const commands: Commands = { free, uname: tool("uname", UNAME, uname), arch: tool("arch", "", (call) => call.write(`${MACHINE}\n`)) };
