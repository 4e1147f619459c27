/** Finds the command in a command line, and checks its options and operands against its definition. */
import { parseArgs, type ParseArgsConfig } from "node:util";
import { help } from "./commands/about.ts";
import { COMMANDS, commandsIn } from "./commands/index.ts";
import { start } from "./commands/start.ts";
import { type CommandDefinition, type CommandGroup, type HelpTopic, isGroup, lastWord } from "./definition.ts";
import { CommandInput, type GivenOption } from "./input.ts";
import { similarNames, UsageError } from "./usage-error.ts";

export type CommandLine =
  /** Without a topic: the main help. */
  | { readonly kind: "help"; readonly topic: HelpTopic | undefined }
  | { readonly kind: "version" }
  | { readonly kind: "command"; readonly input: CommandInput };

const ALL_OPTIONS = COMMANDS.flatMap(({ options }) => Object.entries(options));

/** Options can precede the command, so an option must be a flag in all commands or in none. */
const PARSER_OPTIONS: NonNullable<ParseArgsConfig["options"]> = {
  ...Object.fromEntries(
    ALL_OPTIONS.map(([name, { value, goBoolean, short }]) => [
      name,
      { type: value !== undefined || goBoolean ? "string" : "boolean", ...(short !== undefined && { short }) },
    ]),
  ),
  help: { type: "boolean", short: "h" },
  version: { type: "boolean" },
};

const GO_BOOLEANS = new Set(ALL_OPTIONS.flatMap(([name, { goBoolean }]) => (goBoolean ? [`--${name}`] : [])));

interface ScannedOption extends GivenOption {
  /** As it was spelled, without its value. */
  readonly rawName: string;
  /** Whether the value followed "=" or a short option's letter. */
  readonly inline: boolean;
}

/** Splits a command line into words and options, even if it has unknown options. */
export function scan(argv: readonly string[]): { words: string[]; options: ScannedOption[] } {
  const args = argv.map((argument) => (GO_BOOLEANS.has(argument) ? `${argument}=true` : argument));
  const words: string[] = [];
  const options: ScannedOption[] = [];
  for (const token of parseArgs({ args, options: PARSER_OPTIONS, strict: false, tokens: true }).tokens) {
    if (token.kind === "positional") words.push(token.value);
    if (token.kind !== "option") continue;
    const { name, rawName, value, inlineValue } = token;
    options.push({ name, rawName, value, inline: inlineValue === true, position: words.length });
  }
  return { words, options };
}

/** The command or group that the first words name, and the words after them. */
export function findTopic(words: readonly string[]): { topic: HelpTopic | undefined; rest: readonly string[] } {
  let topic: HelpTopic | undefined;
  let rest = words;
  while (topic === undefined || isGroup(topic)) {
    const next: HelpTopic | undefined = commandsIn(topic).find((one) => lastWord(one) === rest[0]);
    if (next === undefined) break;
    [topic, rest] = [next, rest.slice(1)];
  }
  return { topic, rest };
}

/** The command that runs if no further word names one. */
export function defaultCommand(topic: HelpTopic | undefined): CommandDefinition | undefined {
  return topic === undefined ? start : isGroup(topic) ? topic.default : topic;
}

/** @throws UsageError, whose message quotes no option's value */
export function parseCommandLine(argv: readonly string[]): CommandLine {
  const { words, options } = scan(argv);
  const { topic, rest } = findTopic(words);
  const group = topic !== undefined && isGroup(topic) ? topic : undefined;
  const isComplete = topic !== group || rest.length === 0;
  for (const option of options) checkSyntax(option, defaultCommand(topic));
  const has = (name: string): boolean => options.some((option) => option.name === name);
  if (group !== undefined && rest[0] === "help")
    return { kind: "help", topic: findTopic([group.name, ...rest.slice(1)]).topic };
  if (topic === help && rest.length > 0) return { kind: "help", topic: helpTopic(rest) };
  if (!isComplete) throw unknownCommand(group, rest);
  if (has("help")) return { kind: "help", topic };
  if (has("version") && topic === undefined) return { kind: "version" };
  if (topic === help) return { kind: "help", topic: undefined };
  const command = defaultCommand(topic);
  if (command === undefined) throw new UsageError(subcommandsOf(group!));
  return { kind: "command", input: inputOf(command, rest, options, words.length - rest.length) };
}

/** The end of a usage error: the suggestions, and where to find help. */
export function usageAdvice({ suggestions }: UsageError, argv: readonly string[]): string {
  const { words } = scan(argv);
  const { topic } = findTopic(words[0] === help.name ? words.slice(1) : words);
  const question = suggestions.length > 0 ? `Did you mean ${suggestions.map((one) => `"${one}"`).join(" or ")}?\n` : "";
  return `${question}Run "quorum-lab help${topic === undefined ? "" : ` ${topic.name}`}" for usage.\n`;
}

function helpTopic(words: readonly string[]): HelpTopic {
  const { topic, rest } = findTopic(words);
  if (topic === undefined || (isGroup(topic) && rest.length > 0)) throw unknownCommand(topic, rest);
  return topic;
}

function subcommandsOf({ name, commands }: CommandGroup): string {
  return `${name} takes one of ${commands.map(lastWord).join(", ")}`;
}

/** Words that people try, and what to type instead. */
const GUESSED_COMMANDS: ReadonlyMap<string, string> = new Map([
  ["version", "--version"],
  ["self-test", "info --check"],
  ["doctor", "info --check"],
]);

function unknownCommand(group: CommandGroup | undefined, [word = "", ...rest]: readonly string[]): UsageError {
  const siblings = commandsIn(group);
  const similar = similarNames(word, siblings.map(lastWord));
  const suggestions = [
    // `rehearse FILE` lacks its group, and `list lab` and `backup FILE check` are in the wrong order.
    (group === undefined ? COMMANDS : []).filter(({ name }) => name === `${rest[0]} ${word}`),
    (group === undefined ? COMMANDS : []).filter((one) => lastWord(one) === word),
    siblings.filter((one) => similar.includes(lastWord(one))),
    siblings.filter((one) => rest.includes(lastWord(one))),
  ].find((list) => list.length > 0);
  const guessed = group === undefined ? GUESSED_COMMANDS.get(word) : undefined;
  const names = guessed === undefined ? (suggestions?.map(({ name }) => name) ?? []) : [guessed];
  return new UsageError(`unknown command "${word}"${group === undefined ? "" : `; ${subcommandsOf(group)}`}`, names);
}

function similarOptions(name: string, command: CommandDefinition | undefined): string[] {
  return similarNames(name, [...Object.keys(command?.options ?? {}), "help", "version"]).map((one) => `--${one}`);
}

/** The checks of parseArgs' strict mode, which has no suggestions and does not return the option at fault. */
function checkSyntax({ name, rawName, value, inline }: ScannedOption, command: CommandDefinition | undefined): void {
  if (!Object.hasOwn(PARSER_OPTIONS, name))
    throw new UsageError(`Unknown option '${rawName}'`, similarOptions(name, command));
  if (PARSER_OPTIONS[name]!.type === "boolean") {
    if (value !== undefined) throw new UsageError(`${rawName} takes no value`);
  } else if (value === undefined) throw new UsageError(`${rawName} needs a value`);
  else if (!inline && /^-./s.test(value))
    throw new UsageError(`${rawName} needs a value; if the value begins with a dash, write --${name}=VALUE`);
}

/** @param nameLength how many words named the command */
function inputOf(
  command: CommandDefinition,
  operands: readonly string[],
  options: readonly ScannedOption[],
  nameLength: number,
): CommandInput {
  const own = options.map(({ name, rawName, value, position }): GivenOption => {
    if (!(name in command.options)) throw foreignOption(command, name, rawName);
    return { name, value, position: Math.max(0, position - nameLength) };
  });
  const { min, max, expected } = command.operands ?? { min: 0, max: 0, expected: "no names" };
  if (operands.length < min || operands.length > max) throw new UsageError(`${command.name} takes ${expected}`);
  return new CommandInput(command, operands, own);
}

/** More commands than this are not listed as the owners of an option. */
const OWNERS_MAX = 4;

function foreignOption(command: CommandDefinition, name: string, rawName: string): UsageError {
  const owners = COMMANDS.filter(({ options }) => name in options).map((owner) => owner.name);
  const list = [owners.slice(0, -1).join(", "), owners.at(-1)].filter(Boolean).join(" and ");
  const hint = owners.length > 0 && owners.length <= OWNERS_MAX ? `; it applies only to quorum-lab ${list}` : "";
  const similar = similarOptions(name, command).filter((option) => option !== rawName);
  return new UsageError(`${command.name} has no option ${rawName}${hint}`, similar);
}
