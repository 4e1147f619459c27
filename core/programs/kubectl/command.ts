/**
 * kubectl's command tree: lookup, flags, help and error output. It works like cobra, with kubectl's messages for
 * unknown commands and flags.
 */
import { editDistance } from "../../base/text/edit-distance.ts";
import { firstPositionalIndex } from "../cobra/command.ts";
import { type FlagDefinition, FlagError, FlagSet } from "../cobra/flags.ts";
import type { ProgramIo } from "../program.ts";
import { Exit, failureText, KubectlError, needsRealKubectl } from "./failures.ts";
import { GLOBAL, unsupportedFlag } from "./global-flags.ts";
import { Session } from "./session.ts";

export { flag } from "./global-flags.ts";

export interface KubectlCommand {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** the text after the name in the usage line */
  readonly use?: string;
  readonly short: string;
  readonly examples?: readonly string[];
  readonly flags?: readonly FlagDefinition[];
  readonly required?: readonly string[];
  readonly commands?: readonly KubectlCommand[];
  /** the error that it returns for any arguments */
  readonly refusal?: KubectlError;
  /** resolves with the exit code; undefined means 0 */
  run?(session: Session): Promise<number | undefined>;
}

/** The implied values of flags that may be given without one (pflag's NoOptDefVal). */
export const BARE: Readonly<Record<string, string>> = {
  "dry-run": "unchanged",
  cascade: "background",
  validate: "strict",
};

function unknownCommand(path: readonly KubectlCommand[], word: string): KubectlError {
  const near = (path.at(-1)!.commands ?? [])
    .map(({ name }) => name)
    .filter((name) => editDistance(word.toLowerCase(), name) <= 2 || name.startsWith(word.toLowerCase()));
  const hint = near.length === 0 ? "" : `\n\nDid you mean this?\n${near.map((name) => `\t${name}\n`).join("")}`;
  return new KubectlError(
    `unknown command ${JSON.stringify(word)} for "${path.map(({ name }) => name).join(" ")}"${hint.replace(/\n$/, "")}`,
  );
}

function flagLines(flags: readonly FlagDefinition[]): string {
  return [...flags]
    .filter(({ hidden }) => hidden !== true)
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, shorthand, kind, default: fallback, usage }) => {
      const shown = kind === "string" ? `'${fallback}'` : kind === "strings" ? `[${fallback}]` : fallback;
      return `    ${shorthand === undefined || name === shorthand ? "" : `-${shorthand}, `}--${name}=${shown}:\n\t${usage[0]!.toUpperCase()}${usage.slice(1)}.\n`;
    })
    .join("\n");
}

function helpText(path: readonly KubectlCommand[]): string {
  const command = path.at(-1)!;
  const line = path.map(({ name }) => name).join(" ");
  let text = `${command.short}.\n`;
  if (command.examples !== undefined) text += `\nExamples:\n${command.examples.map((one) => `  ${one}\n`).join("")}`;
  if (command.commands !== undefined) {
    const width = Math.max(...command.commands.map(({ name }) => name.length)) + 2;
    text += `\nAvailable Commands:\n${command.commands.map(({ name, short }) => `  ${name.padEnd(width)}${short}\n`).join("")}`;
  }
  if (command.flags !== undefined && command.flags.length > 0) text += `\nOptions:\n${flagLines(command.flags)}`;
  text += `\nUsage:\n  ${line}${command.use === undefined ? "" : ` ${command.use}`}${command.commands === undefined ? " [options]" : " [flags] COMMAND"}\n`;
  if (command.commands !== undefined)
    text += `\nUse "${line} <command> --help" for more information about a given command.\n`;
  return `${text}Use "kubectl options" for a list of global command-line options (applies to all commands).\n`;
}

function find(root: KubectlCommand, argv: readonly string[]): { path: KubectlCommand[]; rest: string[] } {
  const path = [root];
  let rest = [...argv];
  for (;;) {
    const current = path.at(-1)!;
    const index = firstPositionalIndex(rest, [...GLOBAL, ...(current.flags ?? [])]);
    const child =
      index < 0
        ? undefined
        : current.commands?.find(
            ({ name, aliases }) => name === rest[index] || aliases?.includes(rest[index]!) === true,
          );
    if (child === undefined) return { path, rest };
    path.push(child);
    rest = [...rest.slice(0, index), ...rest.slice(index + 1)];
  }
}

/** Names of the commands below `words`, for completion. */
export function commandNames(root: KubectlCommand, words: readonly string[]): readonly string[] {
  let current = root;
  for (const word of words) {
    const child = current.commands?.find(({ name }) => name === word);
    if (child === undefined) return [];
    current = child;
  }
  return (current.commands ?? []).map(({ name }) => name);
}

/** Flags that the command of `words` takes, as `--name`, those with a value as `--name=`. */
export function flagNames(root: KubectlCommand, words: readonly string[]): readonly string[] {
  const { path } = find(root, words);
  return [...(path.at(-1)!.flags ?? []), ...GLOBAL]
    .filter(({ hidden }) => hidden !== true)
    .map(({ name, kind }) => `--${name}${kind === "bool" ? "" : "="}`);
}

/** Runs the command line of `io`; failures are printed to stderr. */
export async function runKubectl(root: KubectlCommand, io: ProgramIo): Promise<number> {
  const cut = io.argv.indexOf("--");
  const argv = io.argv.map((word, index) => {
    const bare = (cut < 0 || index < cut) && word.startsWith("--") ? BARE[word.slice(2)] : undefined;
    return bare === undefined ? word : `${word}=${bare}`;
  });
  const helpWanted = argv[0] === "help";
  const { path, rest } = find(root, helpWanted ? argv.slice(1) : argv);
  const command = path.at(-1)!;
  const line = path.map(({ name }) => name).join(" ");
  if (helpWanted) {
    io.stdout.write(helpText(path));
    return 0;
  }
  if (rest[0] === "options" && command === root) {
    io.stdout.write(`The following options can be passed to any command:\n\n${flagLines(GLOBAL)}`);
    return 0;
  }
  const flags = new FlagSet([...GLOBAL, ...(command.flags ?? [])]);
  const fail = (error: unknown): number => {
    if (error instanceof Exit) return error.exitCode;
    // Ctrl-C stops a watch with the usual exit code
    if (io.signal.aborted) return 130;
    io.stderr.write(`${failureText(error)}\n`);
    return error instanceof KubectlError ? error.exitCode : 1;
  };
  if (command.refusal !== undefined) return fail(command.refusal);
  try {
    const { help } = flags.parse(rest);
    if (help) {
      io.stdout.write(helpText(path));
      return 0;
    }
  } catch (error) {
    if (!(error instanceof FlagError)) throw error;
    return fail(new KubectlError(`${error.message}\nSee '${line} --help' for usage.`));
  }
  if (command.run === undefined || (command.commands !== undefined && flags.args.length > 0 && command === root)) {
    if (flags.args.length > 0)
      return fail(
        path.length === 1
          ? unknownCommand(path, flags.args[0]!)
          : new KubectlError(
              `unknown command ${JSON.stringify(flags.args.join(" "))}\nSee '${line} -h' for help and examples`,
            ),
      );
    io.stdout.write(helpText(path));
    return 0;
  }
  const missing = (command.required ?? []).filter((name) => !flags.changed(name));
  if (missing.length > 0)
    return fail(new KubectlError(`required flag(s) ${missing.map((name) => `"${name}"`).join(", ")} not set`));
  const unsupported = unsupportedFlag(flags);
  if (unsupported !== undefined) return fail(unsupported);
  if (flags.has("kustomize") && flags.changed("kustomize")) return fail(needsRealKubectl("-k"));
  if (flags.has("record") && flags.changed("record"))
    io.stderr.write("Flag --record has been deprecated, --record will be removed in the future\n");
  const session = new Session(io, flags, line);
  try {
    if (flags.bool("match-server-version") && path[1]?.name !== "config") await session.matchServerVersion();
    const code = (await command.run(session)) ?? 0;
    const { warnings } = session;
    if (code === 0 && warnings > 0 && flags.bool("warnings-as-errors"))
      throw new KubectlError(`${warnings} warning${warnings > 1 ? "s" : ""} received`);
    return code;
  } catch (error) {
    return fail(error);
  } finally {
    session.close();
  }
}
