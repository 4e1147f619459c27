/**
 * A cobra-compatible command tree: subcommands with prefix matching and aliases, inherited flags, suggestions for
 * misspelled commands, and usage text on errors.
 */
import { editDistance } from "../../base/text/edit-distance.ts";
import type { ProgramIo, ProgramOutput } from "../program.ts";
import { type FlagDefinition, FlagError, FlagSet } from "./flags.ts";

export interface Command {
  /** "get [options] <key> [range_end]": the first word is the name */
  readonly use: string;
  readonly short: string;
  readonly long?: string;
  readonly aliases?: readonly string[];
  readonly flags?: readonly FlagDefinition[];
  /** flags that subcommands inherit */
  readonly inherited?: readonly FlagDefinition[];
  readonly required?: readonly string[];
  readonly commands?: readonly Command[];
  readonly hidden?: boolean;
  /** on a root command: disables the prefix matching that etcd's programs use */
  readonly wholeNames?: boolean;
  /** true if the usage line does not mention flags */
  readonly plainUse?: boolean;
  /** lines shown by help, ready to be typed */
  readonly example?: string;
  /** Validates the positional arguments. A returned error is printed with the usage. */
  refuses?(args: readonly string[]): string | undefined;
  run?(flags: FlagSet, io: ProgramIo): Promise<number>;
}

/** Prints help for a command; `path` lists the commands from the root to it. */
export type HelpPrinter = (path: readonly Command[]) => string;

/** A failure with an exit code: `Error: <message>` on stderr (etcd pkg/cobrautl); nothing if the message is empty. */
export class ExitError extends Error {
  override readonly name = "ExitError";
  constructor(
    readonly exitCode: number,
    message: string,
    options?: ErrorOptions,
  ) {
    super(message, options);
  }
}

/** Exit codes of etcdctl and etcdutl. */
export const Exit = {
  Success: 0,
  Error: 1,
  BadConnection: 2,
  InvalidInput: 3,
  BadFeature: 4,
  Interrupted: 5,
  IO: 6,
  BadArgs: 128,
} as const;

export function commandName(command: Command): string {
  return command.use.split(" ")[0]!;
}

function suggestionsFor(root: Command, word: string): string[] {
  return (root.commands ?? [])
    .filter((command) => !command.hidden)
    .map(commandName)
    .filter(
      (name) =>
        editDistance(word.toLowerCase(), name.toLowerCase()) <= 2 || name.toLowerCase().startsWith(word.toLowerCase()),
    );
}

function findChild(command: Command, word: string, wholeNames: boolean): Command | undefined {
  const children = command.commands ?? [];
  const exact = children.find((child) => commandName(child) === word || child.aliases?.includes(word));
  if (exact !== undefined || wholeNames) return exact;
  const matches = children.filter((child) =>
    [commandName(child), ...(child.aliases ?? [])].some((name) => name.startsWith(word)),
  );
  return matches.length === 1 ? matches[0] : undefined;
}

/** Splits argv into the command path and the remaining arguments, like cobra's Find. Flags may appear in between. */
export function findCommand(root: Command, argv: readonly string[]): { path: Command[]; rest: string[] } {
  const path = [root];
  let rest = [...argv];
  for (;;) {
    const current = path[path.length - 1]!;
    const known = path.flatMap((command) => [
      ...(command.inherited ?? []),
      ...(command === current ? (command.flags ?? []) : []),
    ]);
    const at = firstPositionalIndex(rest, known);
    if (at < 0) break;
    const child = findChild(current, rest[at]!, root.wholeNames === true);
    if (child === undefined) break;
    path.push(child);
    rest = [...rest.slice(0, at), ...rest.slice(at + 1)];
  }
  return { path, rest };
}

/**
 * The index of the first argument that is neither a flag nor a flag's value; -1 if there is none before `--`. As in
 * cobra, an unknown flag (of a subcommand that has not been found yet) is assumed to take a value: `etcdctl
 * --consistency s get a`.
 */
export function firstPositionalIndex(argv: readonly string[], flags: readonly FlagDefinition[]): number {
  for (let index = 0; index < argv.length; index++) {
    const arg = argv[index]!;
    if (arg === "--") return -1;
    if (arg === "") continue;
    if (!arg.startsWith("-")) return index;
    if (arg.includes("=")) continue;
    if (!arg.startsWith("--") && arg.length > 2) continue;
    const flag = flags.find((one) => (arg.startsWith("--") ? one.name === arg.slice(2) : one.shorthand === arg[1]));
    if (flag?.kind !== "bool") index++;
  }
  return -1;
}

export interface RunOptions {
  readonly help: HelpPrinter;
  /** printed after a command-line error */
  readonly usage: HelpPrinter;
  /** as etcdctl did before 3.7; cobra writes it to stderr */
  readonly usageToStdout?: boolean;
  /** print an error again after cobra has printed it, as etcdutl does */
  readonly repeatsErrors?: boolean;
  /** print the usage after every error, like a program that leaves error handling to cobra */
  readonly usageAfterFailures?: boolean;
}

/** "etcdctl get <key> [flags]" as cobra's UseLine. */
export function useLine(path: readonly Command[]): string {
  const command = path[path.length - 1]!;
  const line = [...path.slice(0, -1).map(commandName), command.use].join(" ");
  return command.plainUse === true ? line : `${line} [flags]`;
}

const usageOutput = (io: ProgramIo, { usageToStdout }: RunOptions): ProgramOutput =>
  usageToStdout === true ? io.stdout : io.stderr;

function helpCommand(root: Command, options: RunOptions): Command {
  return {
    use: "help [command]",
    short: "Help about any command",
    long: `Shows the description and flags of a command: ${commandName(root)} help [path to command].`,
    run(flags, io) {
      const { path, rest } = findCommand(root, flags.args);
      const unknown = flags.args.length > 0 && (path.length === 1 || rest.length > 0);
      if (unknown) io.stderr.write(`Unknown help topic [${flags.args.map((word) => `\`${word}\``).join(" ")}]\n`);
      if (unknown) usageOutput(io, options).write(options.usage([root]));
      else io.stdout.write(options.help(path));
      return Promise.resolve(Exit.Success);
    },
  };
}

/** Runs the command line of `io`. Returns the exit code; errors are already printed. */
export async function runCommand(tree: Command, io: ProgramIo, options: RunOptions): Promise<number> {
  const root: Command = { ...tree, commands: [...(tree.commands ?? []), helpCommand(tree, options)] };
  const { path, rest } = findCommand(root, io.argv);
  const command = path[path.length - 1]!;
  const flags = new FlagSet([...path.flatMap((one) => one.inherited ?? []), ...(command.flags ?? [])]);
  const again = (message: string): string => (options.repeatsErrors === true ? `Error: ${message}\n` : "");
  const fail = (message: string): number => {
    io.stderr.write(`Error: ${message}\n`);
    usageOutput(io, options).write(options.usage(path));
    io.stderr.write(`\n${again(message)}`);
    return Exit.Error;
  };
  try {
    const { help } = flags.parse(rest);
    if (help) {
      io.stdout.write(options.help(path));
      return Exit.Success;
    }
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    return fail(error.message);
  }
  if (command === root && flags.args.length > 0) {
    const word = flags.args[0]!;
    const near = suggestionsFor(root, word);
    const hint = near.length > 0 ? `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join("")}` : "";
    const message = `unknown command ${JSON.stringify(word)} for "${commandName(root)}"${hint}`;
    io.stderr.write(`Error: ${message}\nRun '${commandName(root)} --help' for usage.\n${again(message)}`);
    return Exit.Error;
  }
  if (command.run === undefined) {
    io.stdout.write(options.help(path));
    return Exit.Success;
  }
  const refusal = command.refuses?.(flags.args);
  if (refusal !== undefined) return fail(refusal);
  const missing = (command.required ?? []).filter((name) => !flags.changed(name));
  if (missing.length > 0) return fail(`required flag(s) ${missing.map((name) => `"${name}"`).join(", ")} not set`);
  try {
    return await command.run(flags, io);
  } catch (error) {
    if (!(error instanceof ExitError)) throw error;
    if (error.message !== "" && options.usageAfterFailures === true) return fail(error.message);
    if (error.message !== "") io.stderr.write(`Error: ${error.message}\n`);
    return error.exitCode;
  }
}

/** Requires exactly one argument (cobra.ExactArgs(1)). */
export function exactlyOne(args: readonly string[]): string | undefined {
  return args.length === 1 ? undefined : `accepts 1 arg(s), received ${args.length}`;
}

/** cobra.MinimumNArgs */
export function atLeast(count: number): (args: readonly string[]) => string | undefined {
  return ({ length }) => (length >= count ? undefined : `requires at least ${count} arg(s), only received ${length}`);
}
