/** Finds what can complete the last word of a command line. */
import { help } from "./commands/about.ts";
import { commandsIn } from "./commands/index.ts";
import { type CommandDefinition, type Completion, type HelpTopic, isGroup, lastWord } from "./definition.ts";
import { defaultCommand, findTopic, scan } from "./parse.ts";

interface Candidate {
  readonly word: string;
  readonly description: string;
}

/** Lists the user's drills or labs. @param directory the value of --drills or --labs */
export type NameSource = (kind: "drills" | "labs", directory: string | undefined) => Promise<readonly string[]>;

/**
 * The answer to a completion script. Its first line is "files", "directories" or "words". Each further line has a word,
 * a tab and a description.
 * @param typed the arguments up to the cursor; the last one is incomplete, and may be empty
 */
export async function completionAnswer(typed: readonly string[], namesOf: NameSource): Promise<string> {
  const { before, prefix, partial } = splitAtCursor(typed);
  const found = expectedAfter(before, partial);
  if (found === "files" || found === "directories") return `${found}\n`;
  // Labs and drills can also be given as paths.
  if (typeof found === "string" && /^[.~]|\//.test(partial)) return "directories\n";
  const candidates =
    typeof found === "string"
      ? await namesOf(found, scan(before).options.findLast(({ name }) => name === found)?.value)
      : found;
  const lines = candidates
    .map((one) => (typeof one === "string" ? { word: one, description: "" } : one))
    .filter(({ word }) => word.startsWith(partial))
    .map(({ word, description }) => `${prefix}${word}\t${description}\n`);
  return `words\n${lines.join("")}`;
}

/** bash passes `--option=value` as three words, and replaces only the last. zsh and fish pass and replace one. */
function splitAtCursor(typed: readonly string[]): { before: string[]; prefix: string; partial: string } {
  const before = typed.slice(0, -1).filter((word) => word !== "=");
  const last = typed.at(-1) ?? "";
  const [, option, value = ""] = /^(--[\w-]+)=(.*)$/s.exec(last) ?? [];
  if (option !== undefined) return { before: [...before, option], prefix: `${option}=`, partial: value };
  return { before, prefix: "", partial: last === "=" ? "" : last };
}

function expectedAfter(before: readonly string[], partial: string): Completion | readonly Candidate[] {
  // The placeholder shows whether the parser takes the next word as an option's value.
  const { words, options } = scan([...before, "placeholder"]);
  const isValue = words.length === scan(before).words.length;
  const { topic, rest } = findTopic(isValue ? words : words.slice(0, -1));
  const command = defaultCommand(topic);
  if (isValue) {
    const option = command?.options[options.at(-1)!.name];
    return option?.choices ?? option?.complete ?? [];
  }
  if (partial.startsWith("-")) return optionCandidates(command);
  if (topic === help) return commandCandidates(findTopic(rest));
  if (topic === undefined || isGroup(topic)) return commandCandidates({ topic, rest });
  const { max = 0, complete = [] } = topic.operands ?? {};
  if (max === 0) return optionCandidates(command);
  return (max === Infinity ? complete[Math.min(rest.length, complete.length - 1)] : complete[rest.length]) ?? [];
}

function commandCandidates({ topic, rest }: { topic: HelpTopic | undefined; rest: readonly string[] }): Candidate[] {
  if (rest.length > 0 || (topic !== undefined && !isGroup(topic))) return [];
  return commandsIn(topic).map((one) => ({ word: lastWord(one), description: one.summary }));
}

function optionCandidates(command: CommandDefinition | undefined): Candidate[] {
  return [
    ...Object.entries(command?.options ?? {}).map(([name, option]) => ({
      word: `--${name}`,
      description: option.help.split("\n")[0]!,
    })),
    { word: "--help", description: "show the options and examples" },
  ];
}
