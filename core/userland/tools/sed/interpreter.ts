/** Runs a script over its input. */
import { setImmediate } from "node:timers/promises";
import type { ProgramIo } from "../../../programs/program.ts";
import { AppendQueue } from "./append-queue.ts";
import type { Command, Script } from "./commands.ts";
import { SedError } from "./errors.ts";
import type { Input, OpenedFile } from "./input.ts";
import type { SedOptions } from "./options.ts";
import { EditedFile, LineOutput, WrittenFiles } from "./outputs.ts";
import type { Pattern } from "./pattern.ts";
import type { Current } from "./addresses.ts";
import { type Substitution, substituted } from "./substitution.ts";
import { visible } from "./visible.ts";
import { dirname, posix } from "node:path";
import { storedPath } from "../../../base/platform/node/file-names.ts";
import { noFollowPath } from "../../../programs/no-follow-path.ts";

/** Yield to the event loop after this many jumps, because a script may loop forever. */
const JUMPS_AT_ONCE = 10_000;
const INTERRUPTED = 130;

/** The pattern space or the hold space. */
interface Space {
  text: string;
  /** its line had a terminator */
  isWhole: boolean;
}

export class Interpreter implements Current {
  number = 0;
  private pattern: Space = { text: "", isWhole: true };
  private hold: Space = { text: "", isWhole: true };
  private file: OpenedFile | undefined;
  private hasReplaced = false;
  private lastUsed: Pattern | undefined;
  /** the next command */
  private at = 0;
  private jumps = 0;
  private isPrinted = false;
  /** `D`: the next cycle starts with the remaining pattern space */
  private goesOn = false;
  private code: number | undefined;
  private edited: EditedFile | undefined;
  private readonly standard: LineOutput;
  private readonly written: WrittenFiles;
  private readonly added: AppendQueue;

  /** @param standardInput the data for `r /dev/stdin` */
  constructor(
    private readonly script: Script,
    private readonly options: SedOptions,
    private readonly input: Input,
    private readonly io: ProgramIo,
    standardInput: string,
  ) {
    this.standard = new LineOutput(io.stdout, options.end);
    this.written = new WrittenFiles(script.written, io, this.standard, options.end);
    this.added = new AppendQueue(io, standardInput);
  }

  get isLast(): boolean {
    return this.input.isLast(this.file!);
  }

  matches(pattern: Pattern | undefined): boolean {
    return this.use(pattern).expression.test(this.pattern.text);
  }

  /** @returns the script's exit code */
  async run(): Promise<number> {
    try {
      while (this.code === undefined) {
        if (!this.goesOn) {
          if (!this.input.isReady) await this.wait();
          if (!this.read()) break;
        }
        this.goesOn = false;
        this.at = 0;
        this.isPrinted = !this.options.quiet && !this.script.quiet;
        while (this.code === undefined && !this.advance())
          await (this.jumps < JUMPS_AT_ONCE ? this.wait() : this.rest());
        if (this.isPrinted) this.print();
        this.added.writeTo(this.output);
      }
      if (!this.io.signal.aborted) this.finishFile();
    } finally {
      this.standard.flush();
      this.written.close();
      await this.input.close();
    }
    return this.code ?? 0;
  }

  private get output(): LineOutput {
    return this.edited?.output ?? this.standard;
  }

  /** Flushes the output and waits for more input. */
  private async wait(): Promise<void> {
    this.standard.flush();
    this.written.flush();
    await this.io.stdout.drained?.();
    await this.input.fill();
    this.heedSignal();
  }

  private async rest(): Promise<void> {
    this.jumps = 0;
    await setImmediate();
    await this.io.stdout.drained?.();
    this.heedSignal();
  }

  private heedSignal(): void {
    if (!this.io.signal.aborted) return;
    this.code = INTERRUPTED;
    this.isPrinted = false;
  }

  /** Reads the next line into the pattern space, replacing it or appending to it. */
  private read(isAppended = false): boolean {
    const line = this.input.next();
    if (line === undefined) return false;
    if (line.file !== this.file && (this.options.separate || this.number === 0)) this.beginFile(line.file.name);
    this.file = line.file;
    this.pattern.text = isAppended ? this.pattern.text + this.options.end + line.text : line.text;
    this.pattern.isWhole = line.isWhole;
    this.hasReplaced = false;
    this.number++;
    return true;
  }

  private beginFile(name: string): void {
    this.finishFile();
    if (this.options.inPlace !== undefined) {
      const path = this.io.path(name);
      const own = this.options.followsLinks ? path : noFollowPath(this.io, name);
      const beside = (other: string): string =>
        other.includes("/")
          ? noFollowPath(this.io, posix.join(posix.dirname(name), other))
          : storedPath(dirname(own), other);
      this.edited = new EditedFile(path, own, beside, this.options.end);
    }
    if (this.number > 0) for (const { place } of this.script.commands) place?.reset();
    this.number = 0;
  }

  private finishFile(): void {
    this.edited?.finish(this.options.inPlace!);
    this.edited = undefined;
  }

  private print(): void {
    this.output.line(this.pattern.text, this.pattern.isWhole);
  }

  /** Runs commands until the cycle ends. @returns false if it must first wait for input or yield */
  private advance(): boolean {
    const { commands } = this.script;
    while (this.at < commands.length) {
      const command = commands[this.at]!;
      if (this.jumps >= JUMPS_AT_ONCE || (command.looksAhead && !this.input.isReady)) return false;
      this.at++;
      if (command.place === undefined || command.place.holds(this)) this.perform(command);
      else if (command.action.letter === "{") this.at = command.action.target;
    }
    return true;
  }

  private perform({ action, place }: Command): void {
    const { pattern, hold, output } = this;
    const { end } = this.options;
    switch (action.letter) {
      case "{":
        return;
      case "=":
        return output.line(String(this.number));
      case "a":
        return this.added.text(action.text);
      case "i":
        return this.insert(action.text);
      case "c":
        if (place?.isOpen !== true) this.insert(action.text);
        return this.endCycle();
      case "b":
        return this.jump(action.target);
      case "t":
      case "T": {
        const jumps = this.hasReplaced === (action.letter === "t");
        this.hasReplaced = false;
        return jumps ? this.jump(action.target) : undefined;
      }
      case "d":
        return this.endCycle();
      case "D": {
        const first = pattern.text.indexOf(end);
        this.goesOn = first >= 0;
        this.jumps++;
        pattern.text = pattern.text.slice(first + 1);
        return this.endCycle();
      }
      case "F":
        return output.line(this.file!.name);
      case "g":
        this.pattern = { ...hold };
        return;
      case "G":
        this.pattern = { text: pattern.text + end + hold.text, isWhole: hold.isWhole };
        return;
      case "h":
        this.hold = { ...pattern };
        return;
      case "H":
        this.hold = { text: hold.text + end + pattern.text, isWhole: pattern.isWhole };
        return;
      case "x":
        [this.pattern, this.hold] = [hold, pattern];
        return;
      case "l":
        return output.line(visible(pattern.text, action.number ?? this.options.width));
      case "n":
      case "N":
        return this.more(action.letter === "N");
      case "p":
        return this.print();
      case "P":
        return output.line(pattern.text.split(end, 1)[0]!, pattern.isWhole || pattern.text.includes(end));
      case "q":
        this.code = action.number ?? 0;
        // this terminates a last line that had no terminator
        output.raw("");
        pattern.isWhole = true;
        this.at = this.script.commands.length;
        return;
      case "Q":
        this.code = action.number ?? 0;
        return this.endCycle();
      case "r":
        return this.added.file(action.file);
      case "R":
        return this.added.lineOf(action.file);
      case "s":
        return this.substitute(action.substitution);
      case "w":
        return this.written.line(action.file, pattern.text, pattern.isWhole);
      case "W":
        return this.written.line(action.file, pattern.text.split(end, 1)[0]!, true);
      case "y":
        pattern.text = pattern.text.replace(action.from, (char) => action.to.get(char)!);
        return;
      case "z":
        pattern.text = "";
        return;
    }
  }

  /** Writes the text of `i` and `c`, with the normal line terminator. */
  private insert(text: string): void {
    if (text !== "") this.output.line(text.slice(0, -1));
  }

  private jump(target: number): void {
    this.jumps++;
    this.at = target;
  }

  /** Ends the cycle without printing the pattern space. */
  private endCycle(): void {
    this.isPrinted = false;
    this.at = this.script.commands.length;
  }

  /** If there is no next line, sed exits as if the script had finished. */
  private more(isAppended: boolean): void {
    if (this.isLast) {
      if (isAppended && this.options.posix) this.isPrinted = false;
      this.at = this.script.commands.length;
      return;
    }
    if (!isAppended && this.isPrinted) this.print();
    this.added.writeTo(this.output);
    this.read(isAppended);
  }

  private substitute(substitution: Substitution): void {
    const changed = substituted(this.pattern.text, this.use(substitution.pattern).expression, substitution);
    if (changed === undefined) return;
    this.pattern.text = changed;
    this.hasReplaced = true;
    if (substitution.prints) this.print();
    if (substitution.file !== undefined) this.written.line(substitution.file, changed, this.pattern.isWhole);
  }

  private use(pattern: Pattern | undefined): Pattern {
    this.lastUsed = pattern ?? this.lastUsed;
    if (this.lastUsed === undefined) throw new SedError("-e expression #1, char 0: no previous regular expression", 1);
    return this.lastUsed;
  }
}
