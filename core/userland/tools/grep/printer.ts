/** Prints one line of grep's output, with its prefix and colors. */
import { hasInvalidBytes, sizeOf } from "../text/bytes.ts";
import type { TextOutput } from "../text/output.ts";
import type { Matcher, Span } from "./matcher.ts";
import type { GrepOptions } from "./options.ts";

export interface Line {
  readonly text: string;
  readonly number: number;
  /** file offset of its first byte */
  readonly offset: number;
}

const COLORS = { match: "01;31", name: "35", number: "32", separator: "36" } as const;

export class Printer {
  /** `-T`: numbers are padded to the largest possible width for the file */
  numberWidth = 0;

  constructor(
    private readonly options: GrepOptions,
    private readonly matcher: Matcher,
    private readonly output: TextOutput,
    private readonly colored: boolean,
  ) {}

  /**
   * @param name the file name, if it is to be printed
   * @param selected whether it is a selected line rather than context
   * @returns false if the line is binary and was not printed
   */
  line(line: Line, name: string | undefined, selected: boolean): boolean {
    const { onlyMatching, inverts, binary, end } = this.options;
    const matches = selected !== inverts;
    if (onlyMatching) return !matches || this.parts(line, name, selected);
    if (binary !== "text" && hasInvalidBytes(line.text)) return false;
    const text = matches && this.colored ? this.marked(line.text) : line.text;
    this.output.write(`${this.head(line, name, selected ? ":" : "-")}${text}${end}`);
    return true;
  }

  separator(): void {
    const { separator } = this.options;
    if (separator !== undefined) this.output.write(`${this.color("separator", separator)}\n`);
  }

  name(name: string, behind: string): void {
    this.output.write(this.color("name", name) + (this.options.nulAfterNames ? "\0" : behind));
  }

  count(name: string | undefined, count: number): void {
    if (name !== undefined) this.name(name, this.color("separator", ":"));
    this.output.write(`${count}\n`);
  }

  private parts({ text, number, offset }: Line, name: string | undefined, selected: boolean): boolean {
    let [counted, at] = [0, offset];
    for (const { start, end } of this.spans(text)) {
      const part = text.slice(start, end);
      if (this.options.binary !== "text" && hasInvalidBytes(part)) return false;
      if (this.options.offsets) [counted, at] = [start, at + sizeOf(text.slice(counted, start))];
      this.output.write(
        `${this.head({ text: part, number, offset: at }, name, selected ? ":" : "-")}${this.color("match", part)}${this.options.end}`,
      );
    }
    return true;
  }

  private marked(text: string): string {
    let made = "";
    let from = 0;
    for (const { start, end } of this.spans(text)) {
      made += text.slice(from, start) + this.color("match", text.slice(start, end));
      from = end;
    }
    return made + text.slice(from);
  }

  /** All non-empty matches. */
  private *spans(text: string): Generator<Span> {
    for (let from = 0; from < text.length;) {
      const span = this.matcher.find(text, from);
      if (span === undefined) return;
      if (span.end > span.start) yield span;
      // inside a surrogate pair the engine steps back, and would find the same empty match forever
      from = span.end > span.start ? span.end : span.end + ((text.codePointAt(span.end) ?? 0) > 0xffff ? 2 : 1);
    }
  }

  private head({ text, number, offset }: Line, name: string | undefined, sign: string): string {
    const { numbers, offsets, nulAfterNames, tabs } = this.options;
    let head = "";
    const separator = this.color("separator", sign);
    if (name !== undefined) head += this.color("name", name) + (nulAfterNames ? "\0" : separator);
    if (numbers) head += this.color("number", this.aligned(number)) + separator;
    if (offsets) head += this.color("number", this.aligned(offset)) + separator;
    return tabs && text !== "" && head !== "" ? `${head}\t` : head;
  }

  private aligned(number: number): string {
    return String(number).padStart(this.numberWidth);
  }

  private color(part: keyof typeof COLORS, text: string): string {
    return this.colored && text !== "" ? `\x1b[${COLORS[part]}m\x1b[K${text}\x1b[m\x1b[K` : text;
  }
}
