/** `bash` and `sh`: a new shell that reads commands from a file, an argument or standard input. */
import { Jobs } from "../jobs.ts";
import { setShellOption } from "./builtins/settings.ts";
import { Evaluator, type ShellContext } from "./evaluator.ts";
import type { Start } from "./programs.ts";
import { fileError } from "../../base/platform/errno-text.ts";
import { scriptFrom } from "./devices.ts";
import { Shell } from "./shell.ts";
import { readSource } from "./syntax.ts";
import { readFileSync, statSync } from "../../base/platform/permissions/fs.ts";
import type { Process } from "./processes.ts";

const VERSION = `GNU bash, version 5.2.15(1)-release (x86_64-pc-linux-gnu)
Copyright (C) 2022 Free Software Foundation, Inc.
License GPLv3+: GNU GPL version 3 or later <http://gnu.org/licenses/gpl.html>

This is free software; you are free to change and redistribute it.
There is NO WARRANTY, to the extent permitted by law.
`;

const FIRST_FILE = 'if [ -e "$BASH_ENV" ]; then . "$BASH_ENV"; fi';

interface Asked {
  /** the argument of -c */
  readonly command: string | undefined;
  readonly input: boolean;
  /** -n: commands are parsed but not run */
  readonly words: readonly string[];
}

/** Applies the flags. @returns undefined for an unknown flag */
function read(argv: readonly string[], shell: Shell): Asked | string {
  const words = argv.slice(1);
  let [command, input] = [false, false];
  while (/^(-|\+.)/.test(words[0] ?? "")) {
    const word = words.shift()!;
    if (word === "--" || word === "-") break;
    if (word === "--version") return VERSION;
    if (/^--(login|norc|noprofile|posix|restricted|noediting|verbose)$/.test(word)) continue;
    if (word === "--rcfile" || word === "--init-file") words.shift();
    else if (word.startsWith("--")) return `bash: ${word}: invalid option\n`;
    else {
      for (const letter of word.slice(1)) {
        if (letter === "c") command = true;
        else if (letter === "s") input = true;
        else if (letter === "o" || letter === "O") {
          const name = words.shift() ?? "";
          if (letter === "O") shell.shopts[word.startsWith("-") ? "add" : "delete"](name);
          else if (setShellOption(shell.options, name, word.startsWith("-")) === undefined)
            return `bash: ${name}: invalid option name\n`;
        } else if (
          letter !== "l" &&
          letter !== "i" &&
          letter !== "r" &&
          setShellOption(shell.options, letter, word.startsWith("-")) === undefined
        )
          return `bash: ${word}: invalid option\n`;
      }
    }
  }
  return { command: command ? words.shift() : undefined, input, words };
}

export async function startShell(start: Start, place: Omit<ShellContext, "startShell">): Promise<number> {
  const { argv, env, cwd, descriptors, process } = start;
  place.processes.mustHaveRoom();
  const shell = new Shell(cwd, descriptors.copy(), process, new Jobs(), false);
  shell.pid = process.pid;
  shell.umask = start.umask;
  const functions = Object.entries(env).flatMap(([name, text]) =>
    /^BASH_FUNC_.*%%$/.test(name) ? [`${name.slice(10, -2)} ${text}`] : [],
  );
  for (const [name, text] of Object.entries(env))
    if (!name.startsWith("BASH_FUNC_")) shell.variables.declare(name, { exported: true }).text = text;
  shell.variables.declare("PWD", { exported: true }).text = cwd;
  shell.variables.declare("SHLVL", { exported: true }).text = String(Number(env["SHLVL"] ?? 0) + 1);
  shell.variables.set("IFS", " \t\n");
  shell.variables.set("PS4", "+ ");
  shell.variables.set("OPTIND", "1");
  const evaluator = new Evaluator(shell, { ...place, startShell: (inner) => startShell(inner, place) });
  const asked = read(argv, shell);
  if (typeof asked === "string") {
    const isError = asked !== VERSION;
    return evaluator.toEnd(() => {
      shell.say(isError ? 2 : 1, asked);
      shell.status = isError ? 2 : 0;
      return Promise.resolve();
    });
  }
  const done = evaluator.toEnd(async () => {
    for (const text of functions) await evaluator.runText({ text, line: 0 });
    for (const defined of shell.functions.values()) defined.exported = true;
    const { command, input, words } = asked;
    if (!/(?:^|\/)(?:da|a)?sh$/.test(argv[0]!) && env["BASH_ENV"] !== undefined)
      await evaluator.runText({ text: FIRST_FILE, line: 0 });
    if (command !== undefined) {
      shell.name = words[0] ?? "bash";
      shell.positional = words.slice(1);
      shell.inline = true;
      await commands(evaluator, command, "-c: ");
    } else if (words.length > 0 && !input) {
      shell.name = words[0]!;
      shell.positional = words.slice(1);
      await file(evaluator, place);
    } else {
      shell.positional = words;
      await fromInput(evaluator);
    }
  });
  place.processes.add(process, argv.join(" "), done);
  return done;
}

async function commands(evaluator: Evaluator, text: string, label = ""): Promise<void> {
  const { shell } = evaluator;
  if (shell.options.has("noexec")) {
    const reading = readSource(text);
    if (reading.kind === "whole") return;
    shell.source = { text, line: 1 };
    shell.at = reading.kind === "wrong" ? reading.at : text.length + 1;
    shell.complain(reading.message);
    shell.status = 2;
    return;
  }
  await evaluator.runText({ text, line: 1, label });
}

async function file(evaluator: Evaluator, { host }: Pick<ShellContext, "host">): Promise<void> {
  const { shell } = evaluator;
  const failed = (problem: string, status: number): void => {
    shell.say(2, `bash: ${shell.name}: ${problem}\n`);
    shell.status = status;
  };
  let text = await scriptFrom(shell.name, shell);
  if (text !== undefined) return commands(evaluator, text);
  try {
    const path = host.files.real(shell.name, shell.cwd);
    if (statSync(path).isDirectory()) return failed("Is a directory", 126);
    const bytes = readFileSync(path);
    if (!bytes.subarray(0, 2).equals(Buffer.from("#!")) && bytes.subarray(0, 80).includes(0))
      return failed("cannot execute binary file", 126);
    text = bytes.toString("utf8");
  } catch (error) {
    return failed(fileError(error), 127);
  }
  await commands(evaluator, text);
}

/** Reads one command at a time, because each may consume the input that follows it. */
async function fromInput(evaluator: Evaluator): Promise<void> {
  const { shell } = evaluator;
  const input = shell.descriptors.get(0);
  const prompt = (text: string): void => {
    if (input?.input?.isTerminal === true) shell.say(2, text);
  };
  let pending = "";
  let line = 1;
  prompt("bash-5.2# ");
  for (;;) {
    const next = await lineOf(input, shell.process);
    if (next === undefined) break;
    pending += next;
    if (readSource(pending.replace(/\n$/, "")).kind === "open") {
      prompt("> ");
      continue;
    }
    await evaluator.runText({ text: pending, line });
    line += pending.split("\n").length - 1;
    pending = "";
    prompt("bash-5.2# ");
  }
  if (pending.trim() !== "") await evaluator.runText({ text: pending, line });
}

async function lineOf(input: ReturnType<Shell["descriptors"]["get"]>, process: Process): Promise<string | undefined> {
  const parts: Buffer[] = [];
  for (;;) {
    const chunk = input && (await process.read(input).catch(() => undefined));
    if (chunk === undefined) return parts.length === 0 ? undefined : Buffer.concat(parts).toString("utf8");
    const end = chunk.indexOf(10) + 1;
    if (end > 0) {
      input!.unread(chunk.subarray(end));
      return Buffer.concat([...parts, chunk.subarray(0, end)]).toString("utf8");
    }
    parts.push(chunk);
  }
}
