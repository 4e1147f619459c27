/** What the learner has run, and what the terminals have printed, since the current step began. */
import { stripVTControlCharacters } from "node:util";
import { editDistance } from "../../base/text/edit-distance.ts";
import { type CommandName, entryOf } from "../../contract/commands.ts";
import type { CommandObserver } from "../../userland/world.ts";

const OUTPUT_CHARS_MAX = 65_536;
const COMMANDS_MAX = 200;
/** A line that differs from the step's command in at most this many characters was meant to be that command. */
const SLIPS_MAX = 3;
/** A prompt, and the echo of what was typed after it. */
const PROMPT_LINE = /\w+@[\w.-]+:\S*[#$] .*/g;
/** Common command lines that certainly change nothing. */
const READ = /^(ls|cat|clear|help|pwd|etcdctl +(get|member +list|endpoint)|kubectl +(get|describe))( [\w ./=:,-]*)?$/;

export interface TypedCommand {
  readonly host: string;
  readonly line: string;
  output: string;
  /** undefined while it runs */
  status: number | undefined;
}

const plain = (text: string): string => stripVTControlCharacters(text).replaceAll("\r", "");
const isNear = (typed: string, line: string, edits: number): boolean =>
  typed === line || (Math.abs(typed.length - line.length) <= edits && editDistance(typed, line) <= edits);

export class Transcript {
  commands: readonly TypedCommand[] = [];
  /** The learner has done something in this step that it does not ask for, other than reading. */
  strayed = false;
  private readonly printed = new Map<string, string>();
  private asked: Pick<TypedCommand, "host" | "line"> | undefined;
  private strayedEarlier = false;
  private runningCount = 0;

  /** Begins a step, which asks for this command line once. */
  clear(host: string, line: string): void {
    this.strayedEarlier ||= this.strayed;
    this.strayed = false;
    this.commands = [];
    this.printed.clear();
    this.asked = { host, line };
  }

  begin(host: string, line: string): CommandObserver {
    const command: TypedCommand = { host, line, output: "", status: undefined };
    this.commands = [...this.commands, command].slice(-COMMANDS_MAX);
    if (this.asked?.host === host && this.asked.line === line) this.asked = undefined;
    else this.strayed ||= !READ.test(line);
    this.runningCount += 1;
    return {
      printed: (text) => (command.output = (command.output + plain(text)).slice(-OUTPUT_CHARS_MAX)),
      ended: (status) => {
        command.status = status;
        this.runningCount -= 1;
      },
    };
  }

  /** The commands that are this line, or nearly so. */
  attemptsAt(line: string): TypedCommand[] {
    // In a short line, a few characters make another command.
    const slips = Math.min(SLIPS_MAX, Math.floor(line.length / 8));
    return this.commands.filter((one) => isNear(one.line, line, slips));
  }

  /** The running commands that were meant to be this line, even if a whole argument is wrong or missing. */
  runningAttemptsAt(line: string): TypedCommand[] {
    return this.commands.filter((one) => one.status === undefined && isNear(one.line, line, line.length / 3));
  }

  addControl(name: CommandName): void {
    const entry = entryOf(name);
    this.strayed ||= entry.servedBy === "lab" && entry.changesLab;
  }

  addOutput(terminal: string, data: string): void {
    const text = ((this.printed.get(terminal) ?? "") + data).slice(-OUTPUT_CHARS_MAX);
    this.printed.delete(terminal);
    this.printed.set(terminal, text);
  }

  /** In all steps so far, the learner has changed only what the lesson asked for, and no command is still running. */
  get isAsAsked(): boolean {
    return !this.strayed && !this.strayedEarlier && this.runningCount === 0;
  }

  /** The output of each terminal, as plain text. The one that printed last comes last. */
  get outputs(): string[] {
    return [...this.printed.values()].map((text) => plain(text).replace(PROMPT_LINE, ""));
  }
}
