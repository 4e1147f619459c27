/** The `diff -y` format: two columns, with a marker between lines that differ. */

const TAB = 8;
const GUTTER = 3;

export class Columns {
  /** width of each column */
  private readonly half: number;
  /** offset of the second column */
  private readonly second: number;

  /** @param tabs false to pad with spaces */
  constructor(
    width: number,
    private readonly tabs: boolean,
  ) {
    const step = tabs ? TAB : 1;
    const offset = Math.floor((width + step + GUTTER) / (2 * step)) * step;
    this.half = Math.max(0, Math.min(offset - GUTTER, width - offset));
    this.second = this.half > 0 ? offset : width;
  }

  /** @param sign " " for a common line; a side without a line is undefined */
  row(left: string | undefined, sign: string, right: string | undefined): string {
    const first = this.cut(left ?? "");
    let { text, column } = first;
    if (sign !== " ") {
      const middle = Math.floor((this.half + this.second - 1) / 2);
      text += this.blanks(column, middle) + sign;
      column = middle + 1;
    }
    return right === undefined || right === ""
      ? `${text}\n`
      : `${text}${this.blanks(column, this.second)}${this.cut(right).text}\n`;
  }

  private cut(line: string): { readonly text: string; readonly column: number } {
    let [text, column] = ["", 0];
    for (const char of line) {
      const next = char === "\t" ? column + TAB - (column % TAB) : column + 1;
      if (next > this.half || (char === "\t" && next === this.half)) break;
      text += char === "\t" && !this.tabs ? " ".repeat(next - column) : char;
      column = next;
    }
    return { text, column };
  }

  private blanks(from: number, to: number): string {
    const tabs = this.tabs ? Math.floor(to / TAB) - Math.floor(from / TAB) : 0;
    return tabs > 0 ? "\t".repeat(tabs) + " ".repeat(to % TAB) : " ".repeat(Math.max(0, to - from));
  }
}
