/** swapon, swapoff, sysctl, modprobe and lsmod. */
import { MODULES } from "../../kernel/proc-files.ts";
import { applySetting, linesIn, listedSwaps, settingFiles, settingPath, usedSwaps, useSwaps, USUAL_SETTINGS } from "../../kernel/settings.ts";
import type { Commands, ShellCommand } from "./command.ts";
import { statOf } from "./own-path.ts";
import { tool } from "./tool.ts";

const swap =
  (on: boolean): ShellCommand =>
  async (io, { host: { files } }) => {
    const used = usedSwaps(files);
    const all = io.argv.includes("-a") || io.argv.includes("--all");
    const named = all ? (on ? listedSwaps(files) : used) : io.argv.filter((word) => !word.startsWith("-"));
    if (on && !all && named.length === 0)
      io.stdout.write(used.length === 0 ? "" : `NAME      TYPE SIZE USED PRIO\n${used.map((name) => `${name} file   2G   0B   -2\n`).join("")}`);
    else useSwaps(files, on ? new Set([...used, ...named]) : used.filter((name) => !named.includes(name)));
    return 0;
  };

const sysctl: ShellCommand = async (io, { host: { files } }) => {
  const has = (...flags: string[]): boolean => flags.some((one) => io.argv.includes(one));
  const words = io.argv.filter((word) => !word.startsWith("-"));
  const sources = has("--system") ? settingFiles(files) : has("-p", "--load") ? [words[0] ?? "/etc/sysctl.conf"] : undefined;
  if (words[0] !== undefined && has("-p", "--load") && statOf(io, words[0]) === undefined) {
    io.stderr.write(`sysctl: cannot open "${words[0]}": No such file or directory\n`);
    return 255;
  }
  const known = Object.keys(USUAL_SETTINGS);
  const below = (word: string): string[] => (known.some((name) => name.startsWith(`${word}.`)) ? known.filter((name) => name.startsWith(`${word}.`)) : [word]);
  let code = 0;
  for (const line of sources?.flatMap((file) => linesIn(files, file, io.cwd)) ?? (has("-a", "--all") ? known : words.flatMap(below))) {
    const name = applySetting(files, line);
    const [now] = linesIn(files, settingPath(name));
    if (now === undefined) io.stderr.write(`sysctl: cannot stat ${settingPath(name)}: No such file or directory\n`);
    else if (!has("-q")) io.stdout.write(has("-n") ? `${now}\n` : `${name} = ${now}\n`);
    code ||= Number(now === undefined);
  }
  return code;
};

const modprobe: ShellCommand = async (io) => {
  const unknown = io.argv.find((word) => !word.startsWith("-") && !Object.hasOwn(MODULES, word.replace(/^ip_vs\w*/, "ip_vs")));
  if (unknown !== undefined) io.stderr.write(`modprobe: FATAL: Module ${unknown} not found in directory /lib/modules\n`);
  return Number(unknown !== undefined);
};

const lsmod = tool("lsmod", "", (call) => {
  for (const [name, size, users = 0] of [["Module", "Size", "Used by"], ...Object.entries(MODULES)])
    call.write(`${name.padEnd(19)} ${String(size).padStart(8)}  ${users}\n`);
});

export const commands: Commands = { swapon: swap(true), swapoff: swap(false), sysctl, modprobe, lsmod };
