/** Small commands that tell of a machine and its terminal, as hostname, getconf and history. */
import { randomUUID } from "node:crypto";
import { PAGE_BYTES, TICKS_PER_SECOND } from "../../kernel/usage.ts";
import { quote } from "../language/quote.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { availableParallelism, totalmem } from "node:os";
import { type Tool, tool } from "./tool.ts";

const say =
  (make: (shell: Parameters<ShellCommand>[1]) => string): ShellCommand =>
  (io, shell) => {
    io.stdout.write(make(shell));
    return Promise.resolve(0);
  };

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

/** Programs that only start another one, in another way than a lab has to offer. @param valued flags that take a value */
const starter =
  (valued: readonly string[]): ShellCommand =>
  (io, shell) => {
    const words = [...io.argv];
    while (words[0]?.startsWith("-") === true) if (valued.includes(words.shift()!)) words.shift();
    return shell.runLine(words.map(quote).join(" "), io, {});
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

function hostname(call: Tool): void {
  const { name, address } = call.shell.host;
  if (call.words.length > 0 && call.words[0] !== name) call.fail(`the lab and its members know this host as ${name}: it keeps that name`);
  else if (call.words.length === 0 && !call.has("d")) call.write(`${call.has("i") || call.has("I") ? address : name}\n`);
}

export const commands: Commands = {
  hostname: tool("hostname", "s,short f,fqdn,long A,all-fqdns d,domain i,ip-address I,all-ip-addresses", hostname),
  // the lab's files lie on a machine that stays up
  sync: say(() => ""),
  clear: say(() => "\x1b[H\x1b[2J\x1b[3J"),
  history,
  getconf: tool("getconf", "", getconf, 2),
  tty: tool("tty", "s,silent,quiet", tty, 2),
  nohup: starter([]),
  nice: starter(["-n"]),
  uuidgen: tool("uuidgen", "r,random", (call) => call.write(`${randomUUID()}\n`)),
  nproc: say(() => `${availableParallelism()}\n`),
};
