/**
 * An editor's text buffer: lines, positions and undo. Edits create new lines and never mutate old ones, so undo is a
 * list of states.
 */
import { graphemes } from "../line-editor/width.ts";

export interface Position {
  readonly line: number;
  /** in UTF-16 units, always between two characters */
  readonly column: number;
}

export function before(a: Position, b: Position): boolean {
  return a.line < b.line || (a.line === b.line && a.column < b.column);
}

interface State {
  readonly lines: readonly string[];
  readonly cursor: Position;
}

const UNDO_MAX = 1000;

export class Text {
  private readonly past: State[] = [];
  private future: State[] = [];
  private saved: readonly string[];

  constructor(
    private all: readonly string[],
    public cursor: Position = { line: 0, column: 0 },
  ) {
    this.saved = all;
  }

  static of(content: string): Text {
    return new Text(content === "" ? [""] : content.replace(/\n$/, "").split("\n"));
  }

  get lines(): readonly string[] {
    return this.all;
  }
  get changed(): boolean {
    return (
      this.all !== this.saved &&
      (this.all.length !== this.saved.length || this.all.some((line, at) => line !== this.saved[at]))
    );
  }
  content(): string {
    return this.all.length === 1 && this.all[0] === "" ? "" : `${this.all.join("\n")}\n`;
  }
  markSaved(): void {
    this.saved = this.all;
  }
  line(at = this.cursor.line): string {
    return this.all[at] ?? "";
  }

  /** Starts an undo step: all edits until the next call are undone together. */
  remember(): void {
    if (this.past.at(-1)?.lines === this.all) return;
    this.past.push({ lines: this.all, cursor: this.cursor });
    if (this.past.length > UNDO_MAX) this.past.shift();
    this.future = [];
  }
  undo(): boolean {
    while (this.past.at(-1)?.lines === this.all) this.past.pop();
    return this.turn(this.past, this.future);
  }
  redo(): boolean {
    return this.turn(this.future, this.past);
  }
  private turn(from: State[], to: State[]): boolean {
    const state = from.pop();
    if (state === undefined) return false;
    to.push({ lines: this.all, cursor: state.cursor });
    this.all = state.lines;
    this.cursor = state.cursor;
    return true;
  }

  /** Replaces a range with `text`, and returns the position after it. */
  replace(from: Position, to: Position, text: string): Position {
    const parts = text.split("\n");
    const head = this.line(from.line).slice(0, from.column);
    const tail = this.line(to.line).slice(to.column);
    const last = parts.length === 1 ? head.length + text.length : parts.at(-1)!.length;
    const joined = [...parts];
    joined[0] = head + joined[0]!;
    joined[joined.length - 1] += tail;
    this.all = [...this.all.slice(0, from.line), ...joined, ...this.all.slice(to.line + 1)];
    return { line: from.line + parts.length - 1, column: last };
  }
  /** Replaces whole lines. At least one line always remains. */
  replaceLines(first: number, count: number, lines: readonly string[]): void {
    const rest = [...this.all.slice(0, first), ...lines, ...this.all.slice(first + count)];
    this.all = rest.length === 0 ? [""] : rest;
  }
  between(from: Position, to: Position): string {
    if (from.line === to.line) return this.line(from.line).slice(from.column, to.column);
    return [
      this.line(from.line).slice(from.column),
      ...this.all.slice(from.line + 1, to.line),
      this.line(to.line).slice(0, to.column),
    ].join("\n");
  }

  /** The column of the next or previous character. */
  next(column: number, line = this.cursor.line): number {
    const text = this.line(line);
    return Math.min(text.length, column + (graphemes(text.slice(column, column + 16))[0]?.length ?? 0));
  }
  previous(column: number, line = this.cursor.line): number {
    return column - (graphemes(this.line(line).slice(0, column)).at(-1)?.length ?? 0);
  }
}
