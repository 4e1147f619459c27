/** Builtins for control flow and command lookup: break, return, exit, eval, source, exec, command, type and others. */
import { posix } from "node:path";
import { statAt } from "../../../base/platform/node/path-conflicts.ts";
import { scriptFrom } from "../devices.ts";
import { ShellExit, LoopControl, FunctionReturn } from "../control-flow.ts";
import { isProvidedByShell, SHELLS } from "../programs.ts";
import { fileError } from "../../../base/platform/errno-text.ts";
import { wholeQuoted } from "../quote.ts";
import type { Builtin, BuiltinCall, Builtins } from "./builtin.ts";
import { readFileSync } from "../../../base/platform/permissions/fs.ts";

const KEYWORDS = new Set(
  "if then elif else fi for while until do done case esac in function select time { } ! [[ ]] coproc".split(" "),
);

function leave(kind: "break" | "continue"): Builtin {
  return ({ argv, shell, fail }) => {
    const levels = Number(argv[1] ?? 1);
    if (!Number.isInteger(levels)) {
      fail(`${argv[1]}: numeric argument required`);
      throw new ShellExit(128);
    }
    if (levels < 1) return fail(`${argv[1]}: loop count out of range`);
    if (shell.loops === 0) {
      shell.complain(`${kind}: only meaningful in a \`for', \`while', or \`until' loop`);
      return 0;
    }
    throw new LoopControl(kind, Math.min(levels, shell.loops));
  };
}

function codeOf({ argv, shell, fail }: BuiltinCall): number {
  if (argv[1] === undefined) return shell.status;
  if (/^[-+]?\d+$/.test(argv[1])) return Number(argv[1]) & 255;
  return fail(`${argv[1]}: numeric argument required`, 2);
}

/** bash treats a file with more NUL bytes as binary: it allows 256, but counts only every second one of a run. */
const NULS_MAX = 512;

async function source({ argv, shell, run, fail }: BuiltinCall): Promise<number> {
  const [name, ...words] = argv.slice(argv[1] === "--" ? 2 : 1);
  if (name === undefined)
    return fail(`filename argument required\n${argv[0]}: usage: ${argv[0]} filename [arguments]`, 2);
  let text: string;
  try {
    text =
      (await scriptFrom(name, shell)) ??
      readFileSync(run.host.files.real(name.includes("/") ? name : (onPath(name, run) ?? name), shell.cwd), "utf8");
  } catch (error) {
    shell.complain(`${name}: ${fileError(error)}`);
    return 1;
  }
  if (text.split("\0", NULS_MAX + 2).length - 1 > NULS_MAX) return fail(`${name}: cannot execute binary file`, 126);
  const { positional, calls } = shell;
  if (words.length > 0) shell.positional = words;
  shell.calls = [...calls, { name: "source", file: name, line: shell.line }];
  try {
    return await run.runText({ text, line: 1, file: name });
  } catch (jump) {
    if (!(jump instanceof FunctionReturn)) throw jump;
    return jump.status;
  } finally {
    shell.calls = calls;
    if (words.length > 0) shell.positional = positional;
  }
}

/** The file need not be executable. */
function onPath(name: string, { host, shell }: BuiltinCall["run"]): string | undefined {
  const paths = (shell.variables.text("PATH") ?? "").split(":").map((directory) => `${directory || "."}/${name}`);
  return paths.find((path) => statAt(host.files, posix.resolve(shell.cwd, path))?.isFile() === true);
}

async function exec({ argv, run, shell, fail }: BuiltinCall): Promise<number> {
  const words = argv.slice(1);
  while (/^-[cl]+$/.test(words[0] ?? "")) words.shift();
  if (words[0] === "-a") words.splice(0, 2);
  if (words[0] === "--") words.shift();
  if (words.length === 0) return 0;
  const name = words[0]!;
  const found = isProvidedByShell(name) ? undefined : run.lookup.find(name, shell.variables.text("PATH"), shell.cwd);
  if (found?.kind === "problem")
    throw new ShellExit(
      fail(`${name}: ${found.message === "command not found" ? "not found" : found.message}`, found.code),
    );
  throw new ShellExit(await run.call(words, { functions: false, builtins: false }));
}

/** Classifies a name for `type`, `command -v` and `which`. */
function kindOf(
  name: string,
  { shell, run }: BuiltinCall,
  names: ReadonlySet<string>,
): { readonly kind: string; readonly text: string; readonly brief: string } | undefined {
  const value = shell.shopts.has("expand_aliases") ? shell.aliases.get(name) : undefined;
  if (value !== undefined)
    return { kind: "alias", text: `${name} is aliased to \`${value}'`, brief: `alias ${name}=${wholeQuoted(value)}` };
  if (KEYWORDS.has(name)) return { kind: "keyword", text: `${name} is a shell keyword`, brief: name };
  const defined = shell.functions.get(name);
  if (defined !== undefined) return { kind: "function", text: `${name} is a function\n${defined.text}`, brief: name };
  if (names.has(name)) return { kind: "builtin", text: `${name} is a shell builtin`, brief: name };
  if (SHELLS.has(name)) return { kind: "file", text: `${name} is /usr/bin/${name}`, brief: `/usr/bin/${name}` };
  if (isProvidedByShell(name)) return { kind: "file", text: `${name} is ${name}`, brief: name };
  const found = run.lookup.find(name, shell.variables.text("PATH"), shell.cwd);
  return found.kind === "problem" ? undefined : { kind: "file", text: `${name} is ${found.path}`, brief: found.path };
}

/** @param names the names of all builtins */
export function flow(names: ReadonlySet<string>): Builtins {
  const type: Builtin = (call) => {
    const flags = call.argv
      .slice(1)
      .filter((word) => /^-[aftpP]+$/.test(word))
      .join("");
    let status = 0;
    for (const name of call.argv.slice(1).filter((word) => !/^-[aftpP]+$/.test(word))) {
      const found = kindOf(name, call, names);
      if (found === undefined) status = flags.includes("t") || /p/i.test(flags) ? 1 : call.fail(`${name}: not found`);
      else if (flags.includes("t")) call.out(`${found.kind}\n`);
      else if (/p/i.test(flags)) call.out(found.kind === "file" ? `${found.brief}\n` : "");
      else call.out(`${found.text}\n`);
    }
    return status;
  };
  const command: Builtin = (call) => {
    const words = call.argv.slice(1);
    let flags = "";
    while (/^-[pvV]+$/.test(words[0] ?? "")) flags += words.shift()!.slice(1);
    if (words[0] === "--") words.shift();
    if (words.length === 0) return 0;
    if (!/v/i.test(flags)) return call.run.call(words, { functions: false });
    let status = 1;
    for (const name of words) {
      const found = kindOf(name, call, names);
      if (found !== undefined) {
        call.out(`${flags.includes("V") ? found.text : found.brief}\n`);
        status = 0;
      } else if (flags.includes("V")) call.fail(`${name}: not found`);
    }
    return status;
  };
  return {
    ":": () => 0,
    true: () => 0,
    false: () => 1,
    break: leave("break"),
    continue: leave("continue"),
    return: (call) => {
      if (call.shell.calls.length === 0) return call.fail("can only `return' from a function or sourced script", 2);
      throw new FunctionReturn(codeOf(call));
    },
    exit: (call) => {
      throw new ShellExit(codeOf(call));
    },
    logout: (call) => {
      throw new ShellExit(codeOf(call));
    },
    eval: ({ argv, run, shell }) =>
      run.runText({ text: argv.slice(argv[1] === "--" ? 2 : 1).join(" "), line: shell.line, label: "eval: " }),
    source,
    ".": source,
    exec,
    command,
    builtin: (call) =>
      names.has(call.argv[1] ?? ":")
        ? call.run.call(call.argv.length > 1 ? call.argv.slice(1) : [":"], { functions: false })
        : call.fail(`${call.argv[1]}: not a shell builtin`),
    type,
    help: ({ argv, out, fail }) => {
      const wanted = argv.slice(1).filter((word) => !word.startsWith("-"));
      const missing = wanted.find((word) => !names.has(word));
      if (missing !== undefined)
        return fail(
          `no help topics match \`${missing}'.  Try \`help help' or \`man -k ${missing}' or \`info ${missing}'.`,
        );
      out(
        `GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)\nShell builtins: ${[...names].sort().join(" ")}\nPress Tab to list all commands on this host.\n`,
      );
      return 0;
    },
    hash: (call) => {
      const missing = call.argv
        .slice(1)
        .filter((name) => !name.startsWith("-") && kindOf(name, call, names) === undefined);
      for (const name of missing) call.fail(`${name}: not found`);
      return missing.length > 0 ? 1 : 0;
    },
    caller: ({ argv, shell, out }) => {
      const call = shell.calls.at(-1 - Number(argv[1] ?? 0));
      if (call === undefined) return 1;
      const { name, file } = shell.calls.at(-2 - Number(argv[1] ?? 0)) ?? { name: "main", file: shell.name };
      out(argv[1] === undefined ? `${call.line} ${file}\n` : `${call.line} ${name} ${file}\n`);
      return 0;
    },
  };
}
