/** Converts between the parser's syntax tree and the plain arguments that rules read. */
import type { Command, Word } from "unbash";
import type { Replacement } from "../shell/evaluator.ts";
import { quote } from "../shell/quote.ts";
import { wordOf } from "../shell/syntax.ts";

const OPAQUE = "\0";

/** The command's words. Unexpanded words are opaque, except for a flag prefix as in `--endpoints=$ENDPOINT`. */
export function wordsOf(command: Command): string[] {
  return nodesOf(command).map((node, at) => textOf(node) ?? `${flagOf(node)}${OPAQUE}${at}`);
}

function flagOf(node: Word): string {
  return /^--?[a-zA-Z][\w-]*=/.exec(node.text)?.[0] ?? "";
}

/** The assignments before the command that have literal values. */
export function assignmentsOf(command: Command): Record<string, string> {
  const env: Record<string, string> = {};
  for (const part of command.prefix) {
    if (part.type !== "Assignment" || part.value.type !== "Word") continue;
    const text = textOf(part.value);
    if (text !== undefined) env[part.name] = text;
  }
  return env;
}

/** Replaces the command's words. Unchanged words keep their node, so globs stay globs. */
export function replacement(
  command: Command,
  words: readonly string[],
  env: Readonly<Record<string, string>>,
): Replacement {
  const nodes = nodesOf(command);
  const before = wordsOf(command);
  return {
    words: words.map((word) => nodes[before.indexOf(word)] ?? renamed(word, nodes) ?? wordOf(quote(word))),
    env,
  };
}

function nodesOf(command: Command): Word[] {
  if (command.name === undefined) return [];
  return [command.name, ...command.args.map((word) => (word.type === "Word" ? word : wordOf(word.text)))];
}

/** An opaque word whose flag has been renamed. */
function renamed(word: string, nodes: readonly Word[]): Word | undefined {
  const [flag = "", at] = word.split(OPAQUE);
  const node = nodes[Number(at)];
  return at === undefined || node === undefined ? undefined : wordOf(flag + node.text.slice(flagOf(node).length));
}

/** The text of a word without expansions. A glob counts as literal text, such as `**snapshot`. */
function textOf(node: Word): string | undefined {
  const plain = (parts: Word["parts"]): boolean =>
    parts?.every(
      (part) =>
        ["Literal", "Glob", "SingleQuoted", "AnsiCQuoted"].includes(part.type) ||
        (part.type === "DoubleQuoted" && plain(part.parts)),
    ) !== false;
  return plain(node.parts) ? node.value : undefined;
}
