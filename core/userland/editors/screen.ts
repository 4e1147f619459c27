/**
 * Draws a full-screen editor: a viewport over the text, with the editor's own rows above and below. Only changes are
 * written.
 */
import { cellWidth, graphemes, textWidth } from "../line-editor/width.ts";
import type { Position, Text } from "./text.ts";

export interface Frame {
  /** preformatted rows above and below the text, if any */
  readonly top?: string;
  readonly bottom: readonly string[];
  readonly numbers: boolean;
  readonly tabWidth: number;
  /** shown in rows after the end of the text */
  readonly filler: string;
  /** the selection */
  readonly marked?: { readonly from: Position; readonly to: Position };
  /** the cursor position if it is outside the text: a row and column of `bottom` */
  readonly prompt?: { readonly row: number; readonly column: number };
}

interface Size {
  readonly columns: number;
  readonly rows: number;
}

const INVERSE = "\x1b[7m";
const PLAIN = "\x1b[m";

export class Screen {
  private shown: string[] = [];
  private first = 0;
  private left = 0;

  constructor(
    private readonly size: () => Size,
    private readonly write: (ansi: string) => void,
  ) {}

  open(): void {
    this.write("\x1b[?1049h\x1b[H\x1b[2J");
  }
  close(): void {
    this.write("\x1b[?1049l");
  }
  /** Forces a full redraw next time, because the terminal was resized. */
  forget(): void {
    this.shown = [];
    this.write("\x1b[2J");
  }

  /** The number of rows available for the text. */
  height(frame: Pick<Frame, "top" | "bottom">): number {
    return Math.max(1, this.size().rows - frame.bottom.length - (frame.top === undefined ? 0 : 1));
  }
  /** The first visible line. */
  get firstLine(): number {
    return this.first;
  }

  draw(text: Text, frame: Frame): void {
    const { columns } = this.size();
    const height = this.height(frame);
    const { line, column } = text.cursor;
    this.first = Math.min(line, Math.max(this.first, line - height + 1));
    const gutter = frame.numbers ? Math.max(3, String(text.lines.length).length) + 1 : 0;
    const at = cells(text.line(line).slice(0, column), frame.tabWidth);
    const width = columns - gutter;
    if (at < this.left) this.left = Math.max(0, at - Math.floor(width / 2));
    else if (at >= this.left + width) this.left = at - Math.floor(width / 2);
    const rows: string[] = frame.top === undefined ? [] : [frame.top];
    for (let row = 0; row < height; row++) {
      const number = this.first + row;
      if (number >= text.lines.length) rows.push(frame.filler);
      else
        rows.push(
          (gutter === 0 ? "" : `${String(number + 1).padStart(gutter - 1)} `) +
            this.rowOf(text.line(number), number, width, frame),
        );
    }
    rows.push(...frame.bottom);
    let out = "\x1b[?25l";
    for (const [index, row] of rows.entries())
      if (this.shown[index] !== row) out += `\x1b[${index + 1};1H${row}${PLAIN}\x1b[K`;
    this.shown = rows;
    const { prompt } = frame;
    const cursorRow =
      prompt === undefined
        ? line - this.first + (frame.top === undefined ? 1 : 2)
        : rows.length - frame.bottom.length + prompt.row + 1;
    this.write(`${out}\x1b[${cursorRow};${(prompt?.column ?? at - this.left + gutter) + 1}H\x1b[?25h`);
  }

  private rowOf(line: string, number: number, width: number, { tabWidth, marked }: Frame): string {
    let out = "";
    let at = 0;
    let column = 0;
    let inverse = false;
    for (const part of graphemes(line)) {
      const shape = shapeOf(part, at, tabWidth);
      const here = { line: number, column };
      const isMarked = marked !== undefined && !isBefore(here, marked.from) && isBefore(here, marked.to);
      if (at >= this.left && at + textWidth(shape) <= this.left + width) {
        if (isMarked !== inverse) out += isMarked ? INVERSE : PLAIN;
        inverse = isMarked;
        out += shape;
      }
      at += textWidth(shape);
      column += part.length;
      if (at >= this.left + width) break;
    }
    return inverse ? out + PLAIN : out;
  }
}

const isBefore = (a: Position, b: Position): boolean => a.line < b.line || (a.line === b.line && a.column < b.column);

function shapeOf(part: string, at: number, tabWidth: number): string {
  if (part === "\t") return " ".repeat(tabWidth - (at % tabWidth));
  return cellWidth(part) === 0 && part < " " ? `^${String.fromCharCode(part.charCodeAt(0) + 0x40)}` : part;
}

function cells(text: string, tabWidth: number): number {
  let at = 0;
  for (const part of graphemes(text)) at += textWidth(shapeOf(part, at, tabWidth));
  return at;
}
