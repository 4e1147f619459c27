/** A unified diff of two texts, in bounded time. */
import { structuredPatch, type StructuredPatchHunk } from "diff";

const CONTEXT = 3;
/** The search takes time in proportion to the lines times the edits. Beyond either bound, it is given up. */
const BOUNDS = { maxEditLength: 2000, timeout: 1000 };

/** @returns the hunks, without a file header; "" if the texts are equal */
export function unifiedDiff(before: string, after: string): string {
  if (before === after) return "";
  const patch =
    before === "" || after === ""
      ? undefined
      : structuredPatch("", "", before, after, undefined, undefined, { context: CONTEXT, ...BOUNDS });
  return (patch?.hunks ?? [replacement(before, after)]).map(hunkText).join("");
}

/** Correct but not minimal: one hunk that replaces all lines. */
function replacement(before: string, after: string): StructuredPatchHunk {
  const marked = (text: string, mark: string): string[] =>
    text === ""
      ? []
      : text
          .replace(/\n$/, "")
          .split("\n")
          .map((line) => mark + line);
  const [removed, added] = [marked(before, "-"), marked(after, "+")];
  return { oldStart: 1, oldLines: removed.length, newStart: 1, newLines: added.length, lines: [...removed, ...added] };
}

function hunkText({ oldStart, oldLines, newStart, newLines, lines }: StructuredPatchHunk): string {
  const range = (start: number, count: number): string => `${count === 0 ? start - 1 : start},${count}`;
  return `@@ -${range(oldStart, oldLines)} +${range(newStart, newLines)} @@\n${lines.join("\n")}\n`;
}
