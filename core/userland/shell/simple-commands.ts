/**
 * Runs a simple command: expands its words, applies assignments and redirections, and calls the function, builtin or
 * program.
 */
import { type Assignment, type Command } from "unbash";
import { addAll } from "../../base/platform/long-lists.ts";
import { fileError } from "../../base/platform/errno-text.ts";
import { expandAssignment, textOf } from "./assignments.ts";
import { builtins, declaring } from "./builtins/index.ts";
import { FunctionReturn, ShellError, FatalSignal } from "./control-flow.ts";
import { store } from "./parameters.ts";
import type { Process } from "./processes.ts";
import { printable, traceQuoted } from "./quote.ts";
import type { Shell, ShellFunction } from "./shell.ts";
import { wordOf } from "./syntax.ts";
import type { ExpandedAssignment, Scope } from "./variables.ts";
import type { Evaluator } from "./evaluator.ts";
import { yieldAndHandleSignals, trap } from "./traps.ts";
import { inForeground } from "./foreground.ts";

const NESTED_MAX = 5000;
/** A function with this name is called if a command is not found. */
const NOT_FOUND = "command_not_found_handle";

export async function runSimpleCommand(run: Evaluator, node: Command): Promise<void> {
  const { shell } = run;
  const replaced = run.replaced.get(node);
  shell.begin(node);
  if (shell.trapped === 0) {
    const action = shell.traps.get("DEBUG");
    const { status, pipeStatus } = shell;
    if (action !== undefined && action !== "")
      await trap(run, action).then(() => Object.assign(shell, { status, pipeStatus }));
  }
  run.substitutions.status = undefined;
  const argv: string[] = [];
  const given: (string | ExpandedAssignment)[] = [];
  const typed = replaced?.words ?? (node.name === undefined ? [] : [node.name, ...node.args]);
  for (const word of typed) {
    if (word.type === "Assignment" && declaring.has(argv[0]!)) {
      const one = await expandAssignment(word, run.words);
      given.push(one);
      argv.push(textOf(one));
      continue;
    }
    const fields =
      word.type === "Assignment" ? await run.words.fields(wordOf(word.text)) : await run.words.words([word]);
    addAll(argv, fields);
    addAll(given, fields);
  }
  const assignments = node.prefix.filter((part) => part.type === "Assignment");
  const { redirects } = node;
  if (argv.length === 0) {
    await assign(run, assignments);
    await run.redirected(redirects, () => Promise.resolve());
    return;
  }
  const scope: Scope = new Map(
    Object.entries(replaced?.env ?? {}).map(([name, text]) => [name, { text, exported: true }]),
  );
  for (const assignment of assignments) {
    // each assignment sees the earlier ones
    shell.variables.push(scope);
    const one = await expandAssignment(assignment, run.words).finally(() => shell.variables.pop());
    if (typeof one.value !== "string") continue;
    const before = one.append ? (shell.variables.text(one.name) ?? "") : "";
    scope.set(one.name, { text: before + one.value, exported: true });
    if (shell.options.has("xtrace")) await run.trace([`${one.name}${one.append ? "+" : ""}=${traceQuoted(one.value)}`]);
  }
  // trace before the redirections, so that `2>&1` captures only the command's output
  if (shell.options.has("xtrace")) await run.trace(argv.map(traceQuoted));
  const call = async (): Promise<void> => {
    // restore the position, which `$( )` and other expansions have changed
    shell.at = node.pos;
    await called(run, argv, { given: given.slice(1), scope });
  };
  try {
    if (redirects.length === 0) await call();
    // the redirections of `exec 3>file` are permanent
    else if (argv.length === 1 && argv[0] === "exec") {
      await run.redirections.apply(redirects);
      shell.status = 0;
    } else await run.redirected(redirects, call);
  } finally {
    if (run.scratch.used) await run.scratch.empty();
  }
  if (argv.length > 0) shell.variables.set("_", argv.at(-1)!);
  // a job's only command replaces its shell, so its exit status is the job's
  if (shell.process.signal.aborted && !shell.single) await yieldAndHandleSignals(run);
}

export async function called(
  run: Evaluator,
  argv: readonly string[],
  options: {
    readonly given: readonly (string | ExpandedAssignment)[];
    readonly scope: Scope;
    readonly functions?: boolean;
    readonly builtins?: boolean;
  },
): Promise<void> {
  const { shell } = run;
  const name = argv[0]!;
  const defined = options.functions === false ? undefined : shell.functions.get(name);
  const builtin = options.builtins === false ? undefined : builtins.get(name);
  if (defined === undefined && builtin === undefined) {
    const env = Object.fromEntries([...options.scope].map(([variable, { text = "" }]) => [variable, text]));
    shell.status = await inForeground(run, shell.command, (process) => program(run, argv, env, process));
    return;
  }
  if (options.scope.size > 0) shell.variables.push(options.scope);
  try {
    if (defined !== undefined) await callFunction(run, defined, argv.slice(1));
    else {
      const out = (text: string | Buffer): void => {
        let isRead: boolean;
        try {
          isRead = shell.say(1, text);
        } catch (error) {
          throw new ShellError(`${name}: write error: ${fileError(error)}`);
        }
        if (!isRead && shell.descriptors.get(1) !== undefined) throw new FatalSignal("PIPE");
      };
      const fail = (message: string, status = 1): number => {
        shell.complain(`${name}: ${message}`);
        return status;
      };
      const result = builtin!({ argv, given: options.given, shell, run, out, fail });
      const status = typeof result === "number" ? result : await result;
      shell.status = status;
      const full = shell.descriptors.get(1)?.output?.drained?.();
      if (full !== undefined) await run.untilSignal(full);
    }
  } finally {
    if (options.scope.size > 0) shell.variables.pop();
  }
}

async function assign(run: Evaluator, assignments: readonly Assignment[]): Promise<void> {
  const { shell } = run;
  for (const assignment of assignments) {
    const one = await expandAssignment(assignment, run.words);
    if (shell.options.has("xtrace"))
      await run.trace([
        typeof one.value === "string"
          ? `${assignment.name}${one.append ? "+" : ""}=${one.value === "" ? "" : traceQuoted(one.value)}`
          : assignment.text,
      ]);
    store(shell, one);
  }
  shell.status = run.substitutions.status ?? 0;
}

async function callFunction(
  run: Evaluator,
  { name, body, source }: ShellFunction,
  args: readonly string[],
): Promise<void> {
  const { shell } = run;
  if (shell.calls.length >= NESTED_MAX)
    throw new ShellError(`${name}: maximum function nesting level exceeded (${NESTED_MAX})`, 1, "line");
  const { positional, calls, source: from, at, loops } = shell;
  shell.loops = 0;
  shell.calls = [...calls, { name, file: source.file ?? shell.name, line: shell.line }];
  shell.positional = args;
  shell.source = source;
  shell.variables.push();
  // saved options and, without functrace, the DEBUG and RETURN traps are not inherited; a function may set its own
  const { kept } = shell;
  shell.kept = undefined;
  const outer = shell.options.has("functrace")
    ? []
    : (["DEBUG", "RETURN"] as const).map((one) => [one, shell.traps.get(one)] as const);
  for (const [one] of outer) shell.traps.delete(one);
  try {
    if (body.type === "CompoundList") await run.statements(body.commands);
    else await run.command(body);
  } catch (jump) {
    if (!(jump instanceof FunctionReturn)) throw jump;
    shell.status = jump.status;
  } finally {
    const { status } = shell;
    const action = shell.traps.get("RETURN");
    if (action !== undefined && action !== "") await trap(run, action);
    shell.status = status;
    for (const [one, before] of outer) if (!shell.traps.has(one) && before !== undefined) shell.traps.set(one, before);
    shell.variables.pop();
    if (shell.kept !== undefined) shell.options = shell.kept;
    shell.kept = kept;
    Object.assign(shell, { positional, calls, source: from, at, loops });
  }
}

async function program(
  run: Evaluator,
  argv: readonly string[],
  env: Readonly<Record<string, string>>,
  process: Process,
): Promise<number> {
  const { shell } = run;
  // a copy, because a stopped program outlives the redirections of its command line
  const descriptors = shell.descriptors.copy();
  try {
    const ended = await run.programs.start({
      argv,
      env: { ...shell.variables.exported(), ...functionsFor(shell), ...env },
      cwd: shell.cwd,
      descriptors,
      process,
      umask: shell.umask,
    });
    if (typeof ended === "number") return ended;
    if (
      ended.message === "command not found" &&
      shell.functions.has(NOT_FOUND) &&
      !shell.calls.some(({ name }) => name === NOT_FOUND)
    )
      return await run.beside(
        () => undefined,
        (child) => called(child, [NOT_FOUND, ...argv], { given: [], scope: new Map() }),
        process,
      );
    shell.complain(`${printable(argv[0]!)}: ${ended.message}`);
    if (ended.message === "command not found" && shell.calls.length === 0) run.place.onUnknown?.(argv[0]!);
    return ended.code;
  } finally {
    descriptors.close();
  }
}

/** Exports functions to child shells as bash does. */
function functionsFor({ functions }: Shell): Record<string, string> {
  const env: Record<string, string> = {};
  for (const { name, text, exported } of functions.values())
    if (exported === true)
      env[`BASH_FUNC_${name}%%`] = text.replace(/^(?:function\s+)?[^\s(]+\s*(?:\(\s*\))?\s*/, "() ");
  return env;
}
