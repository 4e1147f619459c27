/** swapon, swapoff, sysctl, modprobe and lsmod. */
import { type Expression, posixExpression } from "../tools/text/expression.ts";
import { MODULES } from "../kernel/proc-files.ts";
import {
  applySetting,
  linesIn,
  listedSwaps,
  settingFiles,
  settingPath,
  SWAP_BYTES,
  usedSwaps,
  useSwaps,
  USUAL_SETTINGS,
} from "../kernel/settings.ts";
import type { Commands } from "./command.ts";
import { statOf } from "./own-path.ts";
import { Refusal, type Tool, tool } from "./tool.ts";

function swapon(call: Tool): void {
  const { files } = call.shell.host;
  const used = usedSwaps(files);
  if (call.has("a") || call.words.length > 0)
    return useSwaps(files, new Set([...used, ...(call.has("a") ? listedSwaps(files) : call.words)]));
  if (used.length > 0 && !call.has("noheadings")) call.write("NAME      TYPE SIZE USED PRIO\n");
  for (const name of used)
    call.io.stdout.write(`${name} file ${call.has("bytes") ? `${SWAP_BYTES} 0` : "  2G   0B"}   -2\n`);
}

function swapoff(call: Tool): void {
  const { files } = call.shell.host;
  if (!call.has("a")) call.operand(0);
  useSwaps(files, call.has("a") ? [] : usedSwaps(files).filter((name) => !call.words.includes(name)));
}

/** Lines that set something, and names that are asked for. */
function asked(call: Tool): string[] {
  const { io, shell, words } = call;
  const { files } = shell.host;
  const named = call.has("p") ? [call.value("p") ?? words].flat() : [];
  const missing = named.find((name) => statOf(io, name) === undefined);
  if (missing !== undefined) throw new Refusal(`cannot open "${missing}": No such file or directory`);
  if (call.has("system") || call.has("p"))
    return (call.has("system") ? settingFiles(files) : named.length > 0 ? named : ["/etc/sysctl.conf"]).flatMap(
      (file) => linesIn(files, file, io.cwd),
    );
  const known = Object.keys(USUAL_SETTINGS);
  if (call.has("a")) return known;
  return words.flatMap((word) =>
    known.some((name) => name.startsWith(`${word}.`)) ? known.filter((name) => name.startsWith(`${word}.`)) : word,
  );
}

function patternOf(text = ""): Expression {
  try {
    return posixExpression(text, { extended: true });
  } catch {
    throw new Refusal(`bad pattern "${text}"`);
  }
}

function sysctl(call: Tool): void {
  const { files } = call.shell.host;
  const pattern = patternOf(call.value("r"));
  const shown = (name: string, value: string): string =>
    call.has("b") ? value : `${call.has("N") ? name : call.has("n") ? value : `${name} = ${value}`}\n`;
  for (const line of asked(call)) {
    if (!pattern.test(line.split("=")[0]!.trim())) continue;
    const name = applySetting(files, line);
    const [now] = linesIn(files, settingPath(name));
    if (now === undefined && !call.has("e")) call.fail(`cannot stat ${settingPath(name)}: No such file or directory`);
    else if (now !== undefined && !call.has("q")) call.io.stdout.write(shown(name, now));
  }
}

function modprobe(call: Tool): void {
  const unknown = call.words.find((word) => !Object.hasOwn(MODULES, word.replace(/^ip_vs\w*/, "ip_vs")));
  if (unknown !== undefined) call.fail(`FATAL: Module ${unknown} not found in directory /lib/modules`);
}

function lsmod(call: Tool): void {
  for (const [name, size, users = 0] of [["Module", "Size", "Used by"], ...Object.entries(MODULES)])
    call.write(`${name.padEnd(19)} ${String(size).padStart(8)}  ${users}\n`);
}

export const commands: Commands = {
  swapon: tool(
    "swapon",
    "a,all s,summary show:: noheadings raw bytes e,ifexists d,discard:: f,fixpgsz o,options: p,priority: v,verbose version,V",
    swapon,
  ),
  swapoff: tool("swapoff", "a,all v,verbose", swapoff),
  sysctl: tool(
    "sysctl",
    "a,A,X,all e,ignore n,values N,names b,binary r,pattern: p,f,load:: q,quiet w,write system o x deprecated version,V",
    sysctl,
  ),
  modprobe: tool(
    "modprobe",
    "a,all q,quiet v,verbose n,dry-run,show r,remove b,use-blacklist f,force i,ignore-install s,syslog first-time version,V",
    modprobe,
  ),
  lsmod: tool("lsmod", "", lsmod),
};
