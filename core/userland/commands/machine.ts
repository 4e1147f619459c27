/** Small commands that tell of a machine and its terminal, as getconf and history. */
import { randomUUID } from "node:crypto";
import { PAGE_BYTES, TICKS_PER_SECOND } from "../kernel/usage.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { availableParallelism, totalmem } from "node:os";
import { statOf } from "./own-path.ts";
import { quoted } from "./quoted.ts";
import { type Tool, tool } from "./tool.ts";

const history: ShellCommand = (io, shell) => {
  if (io.argv[0] === "-c") {
    shell.clearHistory();
    return Promise.resolve(0);
  }
  const all = shell.history();
  const count = io.argv[0] === undefined ? all.length : Number(io.argv[0]);
  if (!Number.isInteger(count) || count < 0) {
    io.stderr.write(`bash: history: ${io.argv[0]}: numeric argument required\n`);
    return Promise.resolve(1);
  }
  const first = Math.max(0, all.length - count);
  io.stdout.write(
    all
      .slice(first)
      .map((line, index) => `${String(first + index + 1).padStart(5)}  ${line}\n`)
      .join(""),
  );
  return Promise.resolve(0);
};

const SETTINGS: Readonly<Record<string, () => number>> = {
  _NPROCESSORS_ONLN: availableParallelism,
  _NPROCESSORS_CONF: availableParallelism,
  _PHYS_PAGES: () => Math.floor(totalmem() / PAGE_BYTES),
  PAGESIZE: () => PAGE_BYTES,
  PAGE_SIZE: () => PAGE_BYTES,
  LONG_BIT: () => 64,
  CLK_TCK: () => TICKS_PER_SECOND,
  ARG_MAX: () => 2_097_152,
  HOST_NAME_MAX: () => 64,
  NAME_MAX: () => 255,
  PATH_MAX: () => 4096,
};

function getconf(call: Tool): void {
  const name = call.operand(0);
  if (Object.hasOwn(SETTINGS, name)) call.write(`${SETTINGS[name]!()}\n`);
  else call.fail(`Unrecognized variable \`${name}'`);
}

/** By it scripts tell a person from cron. */
function tty(call: Tool): number {
  const is = call.io.stdinIsTerminal;
  if (!call.has("s")) call.write(is ? "/dev/pts/0\n" : "not a tty\n");
  return is ? 0 : 1;
}

/** The lab's files lie on a machine that stays up: nothing need be written. */
function sync(call: Tool): void {
  for (const name of call.words)
    if (statOf(call.io, name) === undefined) call.fail(`error opening ${quoted(name)}: No such file or directory`);
}

export const commands: Commands = {
  sync: tool("sync", "d,data f,file-system", sync),
  clear: tool("clear", "x T: version,V", (call) => call.write(`\x1b[H\x1b[2J${call.has("x") ? "" : "\x1b[3J"}`)),
  history,
  getconf: tool("getconf", "", getconf, 2),
  tty: tool("tty", "s,silent,quiet", tty, 2),
  uuidgen: tool("uuidgen", "r,random", (call) => call.write(`${randomUUID()}\n`)),
  nproc: tool("nproc", "all ignore:", (call) =>
    call.write(`${Math.max(1, availableParallelism() - (Number(call.value("ignore")) || 0))}\n`),
  ),
};
