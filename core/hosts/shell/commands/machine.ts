/** hostname, clear, history and env; and the names of all commands that tell of a machine. */
import { quote } from "../language/quote.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { availableParallelism, loadavg, uptime as upFor } from "node:os";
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

/** All hosts of a lab are up for as long as this machine is. */
const uptime: ShellCommand = (io) => {
  const minutes = Math.floor(upFor() / 60);
  const [days, hours] = [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24];
  const clock = `${hours === 0 ? `${minutes % 60} min` : `${String(hours).padStart(2)}:${String(minutes % 60).padStart(2, "0")}`}`;
  io.stdout.write(
    ` ${new Date().toISOString().slice(11, 19)} up ${days === 0 ? "" : `${days} day${days === 1 ? "" : "s"}, `}${clock},  1 user,  load average: ${loadavg()
      .map((one) => one.toFixed(2))
      .join(", ")}\n`,
  );
  return Promise.resolve(0);
};

async function env(call: Tool): Promise<number> {
  const { io } = call;
  const words = call.words.slice(call.words[0] === "-" ? 1 : 0);
  const away = call.has("i") || call.words[0] === "-" ? Object.keys(io.env) : call.values("u");
  const set: Record<string, string> = {};
  while (/^[^=]+=/.test(words[0] ?? "")) {
    const [, name, value] = /^([^=]+)=(.*)$/s.exec(words.shift()!)!;
    set[name!] = value!;
  }
  if (words.length === 0) {
    const kept = Object.entries(io.env).filter(([name]) => !away.includes(name) && !(name in set));
    io.stdout.write([...kept, ...Object.entries(set)].map(([name, value]) => `${name}=${value}\n`).join(""));
    return 0;
  }
  const kept = Object.entries(io.env).filter((entry): entry is [string, string] => entry[1] !== undefined && !away.includes(entry[0]));
  return io.spawn?.(words, { ...Object.fromEntries(kept), ...set }, { bare: true }) ?? 127;
}

const printenv: ShellCommand = (io) => {
  const names = io.argv.filter((word) => !word.startsWith("-"));
  const end = io.argv.some((word) => word === "-0" || word === "--null") ? "\0" : "\n";
  const found = names.length === 0 ? Object.entries(io.env).map(([name, value]) => `${name}=${value}`) : names.flatMap((name) => io.env[name] ?? []);
  io.stdout.write(found.map((text) => `${text}${end}`).join(""));
  return Promise.resolve(found.length < names.length ? 1 : 0);
};

export const commands: Commands = {
  printenv,
  hostname: (io, shell) => say((its) => `${io.argv.includes("-i") || io.argv.includes("-I") ? its.host.address : its.host.name}\n`)(io, shell),
  // the lab's files lie on a machine that stays up
  sync: say(() => ""),
  clear: say(() => "\x1b[H\x1b[2J\x1b[3J"),
  history,
  env: tool("env", "+i,ignore-environment u,unset:", env, 125),
  nohup: starter([]),
  nice: starter(["-n"]),
  uptime,
  nproc: say(() => `${availableParallelism()}\n`),
};
