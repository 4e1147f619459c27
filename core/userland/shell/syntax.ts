/** Parses source text with unbash: whether it is complete, its syntax tree, and where each command of a script ends. */
import {
  type Assignment,
  type HereDoc,
  type HereDocBody,
  type ParsedScript,
  parse,
  type TestExpression,
  type Word,
} from "unbash";

/** Source text and its origin. Positions in the syntax tree are offsets in `text`. */
export interface Source {
  readonly text: string;
  /** the number of its first line */
  readonly line: number;
  /** the file that `source` read; absent for the script itself */
  readonly file?: string | undefined;
  /** the prefix of its syntax errors: "eval: ", "-c: " */
  readonly label?: string;
  /** aliases are already expanded, so `alias ls='ls -l'` applies only once */
  readonly isAliased?: boolean;
}

export type ParseResult =
  | { readonly kind: "whole"; readonly script: ParsedScript }
  /**
   * more lines are needed: an open quote, block, here-document or trailing backslash. `document`: only a
   * here-document's terminator is missing
   */
  | { readonly kind: "open"; readonly message: string; readonly at: number; readonly document?: HereDoc }
  /** `at`: the offset of the error */
  | { readonly kind: "wrong"; readonly message: string; readonly at: number };

const ENDS: Readonly<Record<string, string>> = {
  "single quote": "'",
  "double quote": '"',
  backtick: "`",
  "command substitution": ")",
  "parameter expansion": "}",
  "arithmetic expansion": ")",
  "arithmetic command": ")",
  "extended glob": ")",
};

/** @param source text of one or more lines, without the final newline */
export function readSource(source: string): ParseResult {
  const text = `${source}\n`;
  const script = parse(text);
  if (endsInBackslash(source))
    return { kind: "open", message: "syntax error: unexpected end of file", at: text.length };
  if (source.endsWith("${"))
    return { kind: "open", message: "unexpected EOF while looking for matching `}'", at: text.length };
  const [error] = script.errors ?? [];
  if (error !== undefined) {
    const open = /^unterminated (.*)/.exec(error.message)?.[1];
    if (open !== undefined)
      return {
        kind: "open",
        message: `unexpected EOF while looking for matching \`${ENDS[open] ?? open}'`,
        at: /quote|backtick/.test(open) ? error.pos : text.length,
      };
    // the parser stops just after a closing keyword that has no opening one
    const closing = /^expected '(?:then|do|in)'$/.test(error.message)
      ? /(?:^|[\s;])(fi|done|esac|then|do)$/.exec(text.slice(0, error.pos))?.[1]
      : undefined;
    if (closing !== undefined)
      return {
        kind: "wrong",
        message: `syntax error near unexpected token \`${closing}'`,
        at: error.pos - closing.length,
      };
    // the parser reports the start of an empty block: if adding a command would fix it, the input is just incomplete
    const isEmptyYet =
      error.message.startsWith("expected command in ") && parse(`${text}:\n`).errors?.[0]?.pos !== error.pos;
    if (isEmptyYet || error.pos >= text.length)
      return { kind: "open", message: "syntax error: unexpected end of file", at: text.length };
    // `echo (two)`: only a closing parenthesis may follow the opening one
    const inside =
      text[error.pos] === ")" ? /[^\s;&|()]\s*\(\s*([^\s()]+)[^()]*$/.exec(text.slice(0, error.pos))?.[1] : undefined;
    return {
      kind: "wrong",
      message: `syntax error near unexpected token \`${inside ?? tokenAt(text, error.pos)}'`,
      at: error.pos,
    };
  }
  const document = openDocument(script);
  if (document !== undefined)
    return { kind: "open", message: "syntax error: unexpected end of file", at: text.length, document };
  return { kind: "whole", script };
}

function tokenAt(text: string, at: number): string {
  const rest = text.slice(at).replace(/^[ \t]+/, "");
  return (
    /^(?:&&|\|\||;;&?|;&|<<<|<<-?|>>|[<>]&|&>|[;&|()<>])/.exec(rest)?.[0] ??
    /^[^\s;&|()<>]+/.exec(rest)?.[0] ??
    "newline"
  );
}

/** A backslash in a comment does not continue the line. */
function endsInBackslash(source: string): boolean {
  return (
    (/\\+$/.exec(source)?.[0].length ?? 0) % 2 === 1 &&
    !/(?:^|\s)#[^'"]*$/.test(source.slice(source.lastIndexOf("\n") + 1))
  );
}

function openDocument(node: unknown): HereDoc | undefined {
  if (typeof node !== "object" || node === null) return undefined;
  const { type, closing } = node as { type?: unknown; closing?: unknown };
  if (type === "HereDoc" && closing === undefined) return node as HereDoc;
  for (const value of Object.values(node)) {
    const found = Array.isArray(value) ? value.map(openDocument).find((one) => one !== undefined) : openDocument(value);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The line number of an offset in its source. */
export function lineAt({ text, line }: Source, at: number): number {
  let count = line;
  for (let next = text.indexOf("\n"); next >= 0 && next < at; next = text.indexOf("\n", next + 1)) count++;
  return count;
}

/**
 * Splits a script into complete commands, as a shell that reads line by line would. An incomplete command at the end is
 * returned as is, and running it reports what is missing.
 */
export function* commandsOf(script: string): Generator<string> {
  let pending = "";
  for (const line of script.replace(/\r\n/g, "\n").split("\n")) {
    pending = pending === "" ? line : `${pending}\n${line}`;
    if (pending.trim() === "") {
      pending = "";
      continue;
    }
    if (readSource(pending).kind === "open") continue;
    yield pending;
    pending = "";
  }
  if (pending.trim() !== "") yield pending;
}

/** Parses a here-document, or other text in which quotes are literal. */
export function documentOf(text: string): HereDocBody {
  const [statement] = parse(`: <<\x01\n${text}\n\x01\n`).commands;
  const document = statement?.command.type === "Command" ? statement.command.redirects[0] : undefined;
  return document?.type === "HereDoc"
    ? document.body
    : { type: "HereDocBody", text: `${text}\n`, parts: undefined, pos: 0, end: 0 };
}

/** Parses `(a b)` as an array assignment. @returns undefined if the text is not an array */
export function listIn(text: string): Assignment | undefined {
  if (!/^\(.*\)$/s.test(text)) return undefined;
  const [statement] = parse(`list=${text}`).commands;
  return statement?.command.type === "Command"
    ? statement.command.prefix.find((part) => part.type === "Assignment")
    : undefined;
}

/** Parses the subscript of `name[...]`. @returns undefined if it is not a valid word, as with an unclosed quote */
export function indexIn(text: string): Word | undefined {
  const { commands, errors } = parse(`name[${text}]=`);
  const first =
    errors === undefined && commands[0]?.command.type === "Command" ? commands[0].command.prefix[0] : undefined;
  return first?.type === "Assignment" && first.index?.text === text ? first.index : undefined;
}

/** Parses the expression between `[[` and `]]`. */
export function conditionIn(text: string): TestExpression | undefined {
  const { commands, errors } = parse(`[[ ${text} ]]`);
  return errors === undefined && commands[0]?.command.type === "TestCommand"
    ? commands[0].command.expression
    : undefined;
}

const WORDS_MAX = 2000;
const words = new Map<string, Word>();

/** Parses text as a command argument. */
export function wordOf(text: string): Word {
  let word = words.get(text);
  if (word === undefined) {
    const [statement] = parse(`: ${text}`).commands;
    const first = statement?.command.type === "Command" ? statement.command.args[0] : undefined;
    word = first?.type === "Word" ? first : { type: "Word", text, value: text, pos: 0, end: 0 };
    if (words.size >= WORDS_MAX) words.clear();
    words.set(text, word);
  }
  return word;
}
