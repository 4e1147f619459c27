/** cd, pwd, pushd, popd and dirs. */
import { posix } from "node:path";
import { fileError } from "../../../base/platform/errno-text.ts";
import { printable } from "../quote.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";
import { accessSync, constants, statSync } from "../../../base/platform/permissions/fs.ts";

/** With -P or after `set -P`, symlinks in the directory's path are resolved. */
function pathOf({ argv, shell, run }: BuiltinCall, name: string): string {
  const asked = argv.findLast((word) => /^-[LPe@]+$/.test(word))?.includes("P") ?? shell.options.has("physical");
  const { files } = run.host;
  return asked ? files.shown(files.real(name, shell.cwd)) : posix.resolve(shell.cwd, name);
}

/** @returns an error message, if any */
function go(call: BuiltinCall, name: string): string | undefined {
  const { shell, run } = call;
  let path: string;
  try {
    path = pathOf(call, name);
    const info = statSync(run.host.files.real(path), { throwIfNoEntry: false });
    if (info === undefined) return "No such file or directory";
    if (!info.isDirectory()) return "Not a directory";
    accessSync(run.host.files.real(path), constants.X_OK);
  } catch (error) {
    return fileError(error);
  }
  shell.variables.set("OLDPWD", shell.cwd);
  shell.variables.declare("OLDPWD", { exported: true });
  shell.variables.set("PWD", path);
  shell.cwd = path;
  return undefined;
}

function cd(call: BuiltinCall): number {
  const { argv, shell, out, fail } = call;
  const words = argv.slice(1).filter((word) => !/^-[LPe@]+$/.test(word) && word !== "--");
  if (/^-./.test(words[0] ?? ""))
    return fail(`${words[0]!.slice(0, 2)}: invalid option\ncd: usage: cd [-L|[-P [-e]] [-@]] [dir]`, 2);
  if (words.length > 1) return fail("too many arguments");
  const [word] = words;
  const name = word === undefined ? shell.variables.text("HOME") : word === "-" ? shell.variables.text("OLDPWD") : word;
  if (name === undefined) return fail(word === undefined ? "HOME not set" : "OLDPWD not set");
  // CDPATH is searched unless the name starts with /, . or ..
  const places = /^\.{0,2}(\/|$)/.test(name)
    ? []
    : (shell.variables.text("CDPATH") ?? "").split(":").filter((place) => place !== "");
  for (const place of places) {
    if (go(call, `${place}/${name}`) !== undefined) continue;
    out(`${shell.cwd}\n`);
    return 0;
  }
  const problem = name === "" ? undefined : go(call, name);
  if (problem !== undefined) return fail(`${printable(name)}: ${problem}`);
  if (word === "-") out(`${shell.cwd}\n`);
  return 0;
}

function stack({ shell, out }: BuiltinCall, flags = ""): number {
  const home = shell.variables.text("HOME") ?? "/root";
  const shown = [shell.cwd, ...shell.pushed].map((path) =>
    flags.includes("l") ? path : path === home || path.startsWith(`${home}/`) ? `~${path.slice(home.length)}` : path,
  );
  if (flags.includes("v")) out(shown.map((path, at) => `${String(at).padStart(2)}  ${path}\n`).join(""));
  else out(flags.includes("p") ? shown.map((path) => `${path}\n`).join("") : `${shown.join(" ")}\n`);
  return 0;
}

function pushd(call: BuiltinCall): number {
  const { argv, shell, fail } = call;
  const word = argv[1];
  const all = [shell.cwd, ...shell.pushed];
  if (word === undefined || /^[-+]\d+$/.test(word)) {
    if (all.length === 1) return fail("no other directory");
    const at =
      word === undefined ? 1 : word.startsWith("+") ? Number(word.slice(1)) : all.length - 1 - Number(word.slice(1));
    if (all[at] === undefined) return fail(`${word}: directory stack index out of range`);
    const turned = word === undefined ? [all[1]!, all[0]!, ...all.slice(2)] : [...all.slice(at), ...all.slice(0, at)];
    const problem = go(call, turned[0]!);
    if (problem !== undefined) return fail(`${turned[0]}: ${problem}`);
    shell.pushed = turned.slice(1);
    return stack(call);
  }
  const before = shell.cwd;
  const problem = go(call, word);
  if (problem !== undefined) return fail(`${word}: ${problem}`);
  shell.pushed = [before, ...shell.pushed];
  return stack(call);
}

function popd(call: BuiltinCall): number {
  const { argv, shell, fail } = call;
  const [next, ...rest] = shell.pushed;
  if (next === undefined) return fail("directory stack empty");
  const word = argv[1];
  const at =
    word === undefined ? 0 : word.startsWith("+") ? Number(word.slice(1)) : shell.pushed.length - Number(word.slice(1));
  if (at > 0) {
    if (shell.pushed[at - 1] === undefined) return fail(`${word}: directory stack index out of range`);
    shell.pushed = shell.pushed.filter((_, index) => index !== at - 1);
    return stack(call);
  }
  const problem = go(call, next);
  if (problem !== undefined) return fail(`${next}: ${problem}`);
  shell.pushed = rest;
  return stack(call);
}

export const directories: Builtins = {
  cd,
  pwd: (call) => {
    call.out(`${pathOf(call, ".")}\n`);
    return 0;
  },
  pushd,
  popd,
  dirs: (call) => {
    const flags = call.argv
      .slice(1)
      .filter((word) => /^-[clpv]+$/.test(word))
      .join("");
    if (!flags.includes("c")) return stack(call, flags);
    call.shell.pushed = [];
    return 0;
  },
};
