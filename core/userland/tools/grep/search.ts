/** Searches one file at a time, line by line. */
import { sizeOf, textOf } from "../text/bytes.ts";
import { linesOf } from "../text/input.ts";
import type { TextOutput } from "../text/output.ts";
import type { Matcher } from "./matcher.ts";
import type { GrepOptions } from "./options.ts";
import type { Line, Printer } from "./printer.ts";

export interface Found {
  readonly count: number;
  /** a match was found in binary data */
  readonly isBinary: boolean;
}

export class Search {
  /** lines have been printed, from this file or an earlier one */
  private hasShown = false;

  constructor(
    private readonly options: GrepOptions,
    private readonly matcher: Matcher,
    private readonly printer: Printer,
    private readonly output: TextOutput,
    private readonly signal: AbortSignal,
  ) {}

  /** @param name the file name to prefix lines with @param unread receives unprocessed input, for the next reader */
  async run(pieces: AsyncIterable<Buffer>, name?: string, unread?: (rest: Buffer) => void): Promise<Found> {
    const { options } = this;
    const file = new FileSearch(options, this.matcher);
    const show = (line: Line, selected: boolean): void => {
      if (file.beginsGroup(line) && this.hasShown) this.printer.separator();
      this.hasShown = true;
      if (!this.printer.line(line, name, selected)) file.hasStrays = true;
    };
    for await (const block of linesOf(pieces, options.end.charCodeAt(0), unread)) {
      const rest = file.look(block, show);
      await this.output.drained();
      if (rest !== undefined) unread?.(rest);
      if (rest !== undefined || this.signal.aborted) break;
    }
    return {
      count: file.count,
      isBinary: file.hasStrays || (file.isBinary && options.shows === "lines" && file.count > 0),
    };
  }
}

/**
 * In binary data, NUL also ends a line. This works on bytes, because etcd's WAL has 64 million NULs, and replacing them
 * in a string takes half a minute.
 */
function withZerosAsEnds(block: Buffer): Buffer {
  const copy = Buffer.from(block);
  for (let at = 0; at < copy.length; at++) if (copy[at] === 0) copy[at] = 0x0a;
  return copy;
}

type Show = (line: Line, selected: boolean) => void;

class FileSearch {
  count = 0;
  isBinary = false;
  hasStrays = false;
  private number = 0;
  private offset = 0;
  /** candidate lines for leading context */
  private readonly before: Line[] = [];
  private after = 0;
  private lastShown = Number.NaN;

  constructor(
    private readonly options: GrepOptions,
    private readonly matcher: Matcher,
  ) {}

  /** Whether lines were skipped before this one, if groups are separated. */
  beginsGroup({ number }: Line): boolean {
    const begins =
      (this.options.before !== undefined || this.options.after !== undefined) && number !== this.lastShown + 1;
    this.lastShown = number;
    return begins;
  }

  /** @returns the unprocessed data if the search can stop */
  look(block: Buffer, show: Show): Buffer | undefined {
    const { options, matcher } = this;
    const { inverts, end, most } = options;
    if (!this.isBinary && options.binary !== "text" && end === "\n" && block.includes(0)) {
      if (options.binary === "without-match") return block.subarray(block.length);
      this.isBinary = true;
    }
    const isShown = options.shows === "lines" && !this.isBinary;
    const isEnough = options.shows !== "count" && !isShown;
    const hasContext = isShown && !options.onlyMatching && (options.before ?? 0) + (options.after ?? 0) > 0;
    const isNumbered =
      options.numbers || options.offsets || options.before !== undefined || options.after !== undefined;
    const canSkip = !inverts && !isNumbered;
    if (canSkip && matcher.isAbsentFrom?.(block) === true) return undefined;
    const text = textOf(this.isBinary ? withZerosAsEnds(block) : block);
    const next = end === "\n" ? matcher.over(text) : (from: number): number => from;
    let mayMatch = -1;
    for (let from = 0; from < text.length;) {
      if (mayMatch < from) mayMatch = next(from);
      if (canSkip && mayMatch > from) {
        from = mayMatch > text.length ? text.length : Math.max(from, text.lastIndexOf(end, mayMatch - 1) + 1);
        if (from === text.length) break;
      }
      const found = text.indexOf(end, from);
      const to = found < 0 ? text.length : found;
      const line = text.slice(from, to);
      const matches = mayMatch <= to && matcher.test(line);
      this.number++;
      if (this.count < most && matches !== inverts) {
        this.count++;
        if (isEnough) return block.subarray(block.length);
        if (isShown) this.selected(this.lineOf(line), show);
      } else if (hasContext) this.other(this.lineOf(line), show);
      if (options.offsets) this.offset += sizeOf(line) + 1;
      from = to + 1;
      // this match position does not apply to the next line
      if (mayMatch <= to) mayMatch = -1;
      if (this.count >= most && this.after === 0) return block.subarray(sizeOf(text.slice(0, from)));
    }
    return undefined;
  }

  private lineOf(text: string): Line {
    return { text, number: this.number, offset: this.offset };
  }

  private selected(line: Line, show: Show): void {
    for (const one of this.before.splice(0)) show(one, false);
    show(line, true);
    this.after = this.options.after ?? 0;
  }

  private other(line: Line, show: Show): void {
    const { before = 0 } = this.options;
    if (this.after > 0) {
      this.after--;
      show(line, false);
    } else if (before > 0) {
      if (this.before.length === before) this.before.shift();
      this.before.push(line);
    }
  }
}
