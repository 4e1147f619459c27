/** Parses the hunks of a patch and finds where they apply. */
import { parsePatch, type StructuredPatch, type StructuredPatchHunk } from "diff";
import { ToolError } from "../../../tools/text/getopt.ts";

/** Lines keep their newline, so that a last line without one compares as different. */
export const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+$/g) ?? [];

function sidesOf(hunk: StructuredPatchHunk): { readonly before: string[]; readonly after: string[] } {
  const [before, after]: [string[], string[]] = [[], []];
  for (const [index, line] of hunk.lines.entries()) {
    if (line.startsWith("\\")) continue;
    const text = line.slice(1) + (hunk.lines[index + 1]?.startsWith("\\") === true ? "" : "\n");
    if (!line.startsWith("+")) before.push(text);
    if (!line.startsWith("-")) after.push(text);
  }
  return { before, after };
}

export interface AppliedHunk {
  readonly lines: readonly string[];
  /** zero-based line at which it was applied */
  readonly at: number;
  /** number of mismatched context lines at its edges */
  readonly fuzz: number;
}

/**
 * Applies a hunk as close to its original position as possible, with the least fuzz.
 * @param shift the expected offset from that position
 */
export function applyHunk(
  lines: readonly string[],
  hunk: StructuredPatchHunk,
  shift: number,
  most: number,
): AppliedHunk | undefined {
  const { before, after } = sidesOf(hunk);
  const expected = Math.max(0, hunk.oldStart - 1 + shift);
  const shown = hunk.lines.filter((line) => !line.startsWith("\\"));
  const isContext = (index: number): boolean => shown.at(index)?.startsWith(" ") === true;
  for (let fuzz = 0; fuzz <= most; fuzz++) {
    let [head, tail] = [0, 0];
    while (head < fuzz && isContext(head)) head++;
    while (tail < fuzz && isContext(-1 - tail)) tail++;
    const [wanted, put] = [before.slice(head, before.length - tail), after.slice(head, after.length - tail)];
    for (let distance = 0; distance <= lines.length; distance++) {
      for (const at of distance === 0 ? [expected] : [expected + distance, expected - distance]) {
        const from = at + head;
        if (at < 0 || from + wanted.length > lines.length || wanted.some((line, index) => lines[from + index] !== line))
          continue;
        return { lines: [...lines.slice(0, from), ...put, ...lines.slice(from + wanted.length)], at, fuzz };
      }
    }
  }
  return undefined;
}

/** The normal diff format, without -u: `2c2`, `5a6,7`, `3d2`. */
function normalPatch(text: string): StructuredPatch | undefined {
  const hunks: StructuredPatchHunk[] = [];
  for (const line of text.split("\n")) {
    const [, from, to, kind, newFrom, newTo] = /^(\d+)(?:,(\d+))?([acd])(\d+)(?:,(\d+))?$/.exec(line) ?? [];
    if (from !== undefined) {
      const count = (first: string, last: string | undefined): number => Number(last ?? first) - Number(first) + 1;
      const [oldLines, newLines] = [kind === "a" ? 0 : count(from, to), kind === "d" ? 0 : count(newFrom!, newTo)];
      // an empty range is given as the preceding line
      hunks.push({
        oldStart: Number(from) + (oldLines === 0 ? 1 : 0),
        oldLines,
        newStart: Number(newFrom) + (newLines === 0 ? 1 : 0),
        newLines,
        lines: [],
      });
    } else if (/^[<>] /.test(line)) hunks.at(-1)?.lines.push((line.startsWith("<") ? "-" : "+") + line.slice(2));
    else if (line.startsWith("\\")) hunks.at(-1)?.lines.push(line);
  }
  return hunks.length === 0
    ? undefined
    : { oldFileName: "", newFileName: "", oldHeader: undefined, newHeader: undefined, hunks };
}

export function patchesOf(text: string): StructuredPatch[] {
  let found: StructuredPatch[];
  try {
    found = parsePatch(text).filter(({ hunks }) => hunks.length > 0);
  } catch {
    throw new ToolError("**** malformed patch");
  }
  if (found.length > 0) return found;
  const normal = normalPatch(text);
  if (normal === undefined) throw new ToolError("**** Only garbage was found in the patch input.");
  return [normal];
}

/** Formats hunks as patch text. */
export function written(hunks: readonly StructuredPatchHunk[]): string {
  const range = (start: number, count: number): string =>
    count === 1 ? String(start) : `${count === 0 ? start - 1 : start},${count}`;
  return hunks
    .map(
      (hunk) =>
        `@@ -${range(hunk.oldStart, hunk.oldLines)} +${range(hunk.newStart, hunk.newLines)} @@\n${hunk.lines.join("\n")}\n`,
    )
    .join("");
}
