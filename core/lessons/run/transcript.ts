/** What the learner has run, and what the terminals have printed, since the current step began. */
import { stripVTControlCharacters } from "node:util";

const OUTPUT_CHARS_MAX = 65_536;
const COMMANDS_MAX = 200;
/** A prompt, and the echo of what was typed after it. */
const PROMPT_LINE = /\w+@[\w.-]+:\S*[#$] .*/g;

export class Transcript {
  commands: readonly { readonly line: string; readonly status: number }[] = [];
  private readonly printed = new Map<string, string>();

  clear(): void {
    this.commands = [];
    this.printed.clear();
  }

  addCommand(line: string, status: number): void {
    this.commands = [...this.commands, { line, status }].slice(-COMMANDS_MAX);
  }

  addOutput(terminal: string, data: string): void {
    this.printed.set(terminal, ((this.printed.get(terminal) ?? "") + data).slice(-OUTPUT_CHARS_MAX));
  }

  /** The output of each terminal, as plain text. */
  get outputs(): string[] {
    return [...this.printed.values()].map((text) =>
      stripVTControlCharacters(text).replaceAll("\r", "").replace(PROMPT_LINE, ""),
    );
  }
}
