/**
 * Hides secrets in the output of terminals. It works on a terminal's whole output, because a secret can be split
 * between chunks, and can be printed before the command that identifies it. Pure.
 */
import { TERMINAL_TAIL_CHARS } from "../recording/state.ts";
import { COMMAND_START, commandOf, CONTROL_STRING, PROMPT_START, REDRAW, visibleText } from "../terminals/text.ts";
import { isSubstitution, namedValues, type SecretFinder, type Span, unquoted, WORD } from "./secret-finder.ts";
import { manifestValues, printsSecrets, readsSecrets, typedValues } from "./secret-values.ts";

const HIDDEN_OUTPUT = "\x1b[90m[This output is hidden, because it may contain a Secret.]\x1b[0m\r\n";
/** An output of more words is not just some values. */
const BARE_WORDS_MAX = 4;
const ASSIGNMENT = new RegExp(String.raw`(?<![\w=-])(\w{1,64})=(${WORD})`, "g");

const Edit = { keep: 0, mask: 1, drop: 2, notice: 3 } as const;

/** A prompt with what was typed at it, and then the output of the command. */
interface Turn {
  readonly typing: Span;
  readonly output: Span;
  readonly hidesOutput: boolean;
}

const variablesIn = (text: string): string[] => [...text.matchAll(/\$\{?(\w+)/g)].map(([, name]) => name!);
const valuesIn = (command: string): Span[] => [...namedValues(command), ...typedValues(command)];

export class TerminalSecrets {
  readonly #chunks: readonly string[];
  readonly #stream: string;
  readonly #finder: SecretFinder;
  readonly #turns: Turn[] = [];
  /** the shell's variables: null if a Secret was read into it */
  readonly #variables = new Map<string, string | null>();

  /** Teaches the finder the values that this terminal identifies as secret. */
  constructor(chunks: readonly string[], finder: SecretFinder) {
    this.#chunks = chunks;
    this.#stream = chunks.join("");
    this.#finder = finder;
    let start = 0;
    for (const [at, turn] of this.#stream.split(PROMPT_START).entries()) {
      const commandStart = turn.indexOf(COMMAND_START);
      const typed = commandStart >= 0 ? commandStart + COMMAND_START.length : at > 0 ? turn.length : 0;
      const hidesOutput = this.#learn(commandOf(turn.slice(0, typed)), visibleText(turn.slice(typed)).text);
      this.#turns.push({ typing: [start, start + typed], output: [start + typed, start + turn.length], hidesOutput });
      start += turn.length + PROMPT_START.length;
    }
  }

  /** The same chunks without secrets. Call it after the finder has learned from all terminals. */
  hidden(): string[] {
    const edits = new Uint8Array(this.#stream.length);
    for (const { typing, output, hidesOutput } of this.#turns) {
      this.#editTyping(edits, typing);
      if (!hidesOutput) this.#mask(edits, output, (text) => this.#finder.find(text));
      else if (output[1] > output[0]) edits.fill(Edit.drop, ...output)[output[0]] = Edit.notice;
    }
    // A full tail begins anywhere, even inside a secret, and its command is unknown.
    if (this.#chunks[0]?.length === TERMINAL_TAIL_CHARS)
      edits.fill(Edit.drop, 0, Math.min(TERMINAL_TAIL_CHARS, this.#turns[0]!.output[1]));
    for (const { 0: sequence, index } of this.#stream.matchAll(CONTROL_STRING))
      edits.fill(Edit.drop, index, index + sequence.length);
    let position = 0;
    return this.#chunks.map((chunk) => {
      const own = edits.subarray(position, (position += chunk.length));
      if (own.every((edit) => edit === Edit.keep)) return chunk;
      return Array.from(own, (edit, at) => [chunk[at], "*", "", HIDDEN_OUTPUT][edit]).join("");
    });
  }

  /** @returns whether the output may contain a Secret */
  #learn(command: string, output: string): boolean {
    const usesSecret = variablesIn(command).some((name) => this.#variables.get(name) === null);
    for (const [, name, value] of command.matchAll(ASSIGNMENT))
      this.#variables.set(name!, readsSecrets(command) && isSubstitution(value!) ? null : unquoted(value!));
    for (const word of valuesIn(command).map((span) => command.slice(...span))) {
      const values = isSubstitution(word)
        ? variablesIn(word).map((name) => this.#variables.get(name))
        : [unquoted(word)];
      for (const value of values) if (typeof value === "string" && !isSubstitution(value)) this.#finder.learn(value);
    }
    if (!usesSecret && !printsSecrets(command, output)) return false;
    // `-o jsonpath={.data}` prints the map without its name.
    const manifest = /^\{"(?!kind"|apiVersion"|header")/.test(output) ? `data:${output}` : output;
    for (const span of manifestValues(manifest)) this.#finder.learn(unquoted(manifest.slice(...span)));
    const words = output.trim().split(/\s+/, BARE_WORDS_MAX + 1);
    if (words.length <= BARE_WORDS_MAX) for (const word of words) this.#finder.learn(word);
    else if (!output.trim().includes("\n")) this.#finder.learn(output);
    return true;
  }

  /** While a secret is typed or edited, its parts cannot be recognized. So such a command appears all at once. */
  #editTyping(edits: Uint8Array, [start, end]: Span): void {
    const find = (text: string): Span[] => [
      ...this.#finder.find(text),
      ...typedValues(text).filter((span) => !isSubstitution(text.slice(...span))),
    ];
    const typing = this.#stream.slice(start, end);
    if (find(visibleText(typing).text).length === 0) return;
    const lastDraw = start + Math.max(0, typing.lastIndexOf(REDRAW));
    const prompt = /^\r\x1b\[J[^\r]{0,512}?[#$] (?=\r)/.exec(typing)?.[0] ?? "";
    edits.fill(Edit.drop, start + prompt.length, lastDraw);
    this.#mask(edits, [lastDraw, end], find);
  }

  #mask(edits: Uint8Array, [start, end]: Span, find: (text: string) => Span[]): void {
    const { text, positions } = visibleText(this.#stream.slice(start, end));
    for (const [from, to] of find(text))
      for (let at = from; at < to; at++) if (text[at] !== "\n") edits[start + positions[at]!] = Edit.mask;
  }
}
