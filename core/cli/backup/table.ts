/** Text in columns, as kubectl aligns them. */
import { plainLine } from "../../base/text/plain-line.ts";

/**
 * Control characters in cells are replaced, because they come from the user's file.
 * @param rightAligned the indexes of the columns that hold numbers
 * @param gap the spaces between columns
 */
export function table(rows: readonly (readonly string[])[], rightAligned: readonly number[] = [], gap = 3): string {
  const cells = rows.map((row) => row.map(plainLine));
  const widths: number[] = [];
  for (const row of cells) row.forEach((cell, column) => (widths[column] = Math.max(widths[column] ?? 0, cell.length)));
  const pad = (cell: string, column: number): string =>
    rightAligned.includes(column) ? cell.padStart(widths[column]!) : cell.padEnd(widths[column]!);
  return cells.map((row) => `${row.map(pad).join(" ".repeat(gap)).trimEnd()}\n`).join("");
}
