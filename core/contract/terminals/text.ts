/** Reads the recorded output of a lab's terminal: the text without control sequences, and the commands. Pure. */
import { markedLine } from "../../base/text/plain-line.ts";
import type { Change } from "../changes.ts";
import type { TypedCommand } from "../recording/state.ts";
import type { TerminalView } from "./state.ts";

/** The shell turns bracketed paste on before each prompt, and off when it runs the command. */
export const PROMPT_START = "\x1b[?2004h";
export const COMMAND_START = "\x1b[?2004l";
/** The line editor writes this before it draws the prompt and the command again. It does so last after Enter. */
export const REDRAW = "\r\x1b[J";

const COMMANDS_MAX = 200;
const COMMAND_CHARS_MAX = 120;
const TYPING_CHARS_MAX = 65_536;

/** A title, a hyperlink or another string for the terminal itself. */
export const CONTROL_STRING = /\x1b[\]PX^_][^\x07\x1b]*(?:\x07|\x1b\\)?/g;
/** The first group begins a new line. The line editor's own wrap, which comes next, does not. */
const INVISIBLE = new RegExp(
  String.raw`(\r\x1b\[J|\x1b\[[\d;]*H)|\r\n\r(?![\n\x1b])|\x1b\[[0-?]*[ -/]*[@-~]|${CONTROL_STRING.source}|\x1b[ -/]*[0-~]?|[\r\x07]`,
  "g",
);

export interface VisibleText {
  readonly text: string;
  /** for each character, its position in the output */
  readonly positions: readonly number[];
}

export function visibleText(output: string): VisibleText {
  let text = "";
  const positions: number[] = [];
  let next = 0;
  const keepUntil = (end: number): void => {
    text += output.slice(next, end);
    while (next < end) positions.push(next++);
  };
  for (const { 0: sequence, 1: newLine, index } of output.matchAll(INVISIBLE)) {
    keepUntil(index);
    next += sequence.length;
    if (newLine === undefined) continue;
    text += "\n";
    positions.push(index);
  }
  keepUntil(output.length);
  return { text, positions };
}

/** @param typing the output from a prompt up to the start of its command */
export function commandOf(typing: string): string {
  const { text } = visibleText(typing.slice(Math.max(0, typing.lastIndexOf(REDRAW))));
  return text
    .replace(/^\n?.{0,512}?[#$] /, "")
    .replaceAll("\n> ", "\n")
    .trim();
}

/** Collects the latest commands from the changes of a recording. */
export class TypedCommands {
  #commands: TypedCommand[] = [];
  /** by terminal: the output since its prompt; absent while a command runs */
  readonly #typing = new Map<string, string>();
  #terminals: readonly TerminalView[];

  /** @param tails the latest output by terminal, before the first change */
  constructor(terminals: readonly TerminalView[], tails: Readonly<Record<string, string>> = {}) {
    this.#terminals = terminals;
    for (const [id, tail] of Object.entries(tails)) this.#read(id, tail);
  }

  take(at: number, change: Change): void {
    if (change.type === "terminals") this.#terminals = change.terminals;
    if (change.type === "terminal.closed") this.#typing.delete(change.id);
    if (change.type !== "terminal.output") return;
    const host = this.#terminals.find(({ id }) => id === change.id)?.host ?? "";
    for (const command of this.#read(change.id, change.data)) {
      const text = markedLine(command.split("\n", 1)[0]!.slice(0, COMMAND_CHARS_MAX));
      this.#commands = [...this.#commands, { at, host, text }].slice(-COMMANDS_MAX);
    }
  }

  since(from: number): TypedCommand[] {
    return this.#commands.filter(({ at }) => at >= from);
  }

  /** @returns the commands that start in this output */
  #read(id: string, output: string): string[] {
    const commands: string[] = [];
    for (const [at, part] of output.split(PROMPT_START).entries()) {
      const before = at > 0 ? "" : this.#typing.get(id);
      if (before === undefined) continue;
      const end = part.indexOf(COMMAND_START);
      if (end < 0) this.#typing.set(id, (before + part).slice(-TYPING_CHARS_MAX));
      else {
        commands.push(commandOf(before + part.slice(0, end)));
        this.#typing.delete(id);
      }
    }
    return commands;
  }
}
