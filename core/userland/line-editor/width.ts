/** Character widths in terminal cells, and splitting text into the graphemes that the cursor moves over. */
import { eastAsianWidth } from "get-east-asian-width";

/** created lazily, because it loads tables that ASCII lines do not need */
let segmenter: Intl.Segmenter | undefined;

/** The segmenter's time grows with the square of a text's length, so a large paste is segmented in pieces. */
const SEGMENTED_CHARS = 256;

/** Splits text into the units that an arrow key moves over. */
export function graphemes(text: string): string[] {
  const found: string[] = [];
  let unfinished = "";
  for (let at = 0; at < text.length;) {
    const end = at + SEGMENTED_CHARS + ((text.codePointAt(at + SEGMENTED_CHARS - 1) ?? 0) > 0xff_ff ? 1 : 0);
    found.push(...segments(unfinished + text.slice(at, end)));
    at = end;
    // the last one may continue in the next piece
    unfinished = at < text.length ? found.pop()! : "";
  }
  return found;
}

function segments(text: string): string[] {
  // fast path: most lines are ASCII, for which segmenting gives the same result
  if (/^[\x20-\x7e\t\n]*$/.test(text)) return [...text];
  segmenter ??= new Intl.Segmenter(undefined, { granularity: "grapheme" });
  return Array.from(segmenter.segment(text), (part) => part.segment);
}

/**
 * The width in terminal cells. Each code point counts separately, as in the UI's terminal: a three-person family emoji
 * takes six cells, where `string-width` gives two.
 */
export function cellWidth(grapheme: string): number {
  let width = 0;
  for (const character of grapheme) width += widthOf(character);
  return width;
}

function widthOf(character: string): number {
  const code = character.codePointAt(0)!;
  if (code < 0x20 || (code >= 0x7f && code < 0xa0)) return 0;
  if (code < 0x300) return 1;
  return /^[\p{Mn}\p{Me}\p{Cf}]$/u.test(character) ? 0 : eastAsianWidth(code);
}

export function textWidth(text: string): number {
  return graphemes(text).reduce((sum, grapheme) => sum + cellWidth(grapheme), 0);
}

export interface Cell {
  readonly row: number;
  readonly column: number;
}

/** The cursor position after writing `text` at `from` in a terminal of this width. */
export function place(text: string, columns: number, from: Cell = { row: 0, column: 0 }): Cell {
  let { row, column } = from;
  for (const character of text) {
    if (character === "\n") {
      row++;
      column = 0;
      continue;
    }
    const width = widthOf(character);
    // a wide character does not fit into the last cell
    if (column + width > columns) {
      row++;
      column = 0;
    }
    column += width;
  }
  // wrap after the last column
  return column >= columns ? { row: row + 1, column: 0 } : { row, column };
}
