/** A diff by lines, and what of it is shown. */
import { diffArrays } from "diff";

export interface DiffLine {
  readonly kind: "same" | "gone" | "new";
  readonly text: string;
}

/** So many lines stand here unsaid: the same in both, or more than can be shown. */
export interface DiffGap {
  readonly kind: "unchanged" | "more";
  readonly lines: number;
}

/** Lines that may differ; the time to find them grows with the square. */
const EDITS_MAX = 1200;
/** Unchanged lines around a change. */
const CONTEXT = 3;
const SHOWN_MAX = 400;
const LINE_CHARS = 2000;

const linesIn = (text: string): string[] => (text === "" ? [] : text.split("\n"));
const of =
  (kind: DiffLine["kind"]) =>
  (text: string): DiffLine => ({ kind, text });

/** Where more differs than can be compared, it is all of the old and all of the new. */
export function diffLines(before: string, after: string): DiffLine[] {
  const [a, b] = [linesIn(before), linesIn(after)];
  const parts = diffArrays(a, b, { maxEditLength: EDITS_MAX });
  if (parts === undefined) return [...a.map(of("gone")), ...b.map(of("new"))];
  return parts.flatMap(({ value, added, removed }) => value.map(of(added ? "new" : removed ? "gone" : "same")));
}

/** What of a diff is shown: changes with some lines around them, no more than a reader can take and a page can hold. */
export function shownOf(lines: readonly DiffLine[]): (DiffLine | DiffGap)[] {
  const near = new Uint8Array(lines.length);
  for (const [at, line] of lines.entries())
    if (line.kind !== "same") near.fill(1, Math.max(0, at - CONTEXT), at + CONTEXT + 1);
  const shown: (DiffLine | DiffGap)[] = [];
  for (let at = 0; at < lines.length;) {
    if (shown.length >= SHOWN_MAX) return [...shown, { kind: "more", lines: lines.length - at }];
    let end = at;
    while (end < lines.length && near[end] === 0) end += 1;
    // a gap of one line would take as much room as the line
    if (end - at > 1) {
      shown.push({ kind: "unchanged", lines: end - at });
      at = end;
    } else {
      const { kind, text } = lines[at]!;
      shown.push({ kind, text: text.length > LINE_CHARS ? `${text.slice(0, LINE_CHARS)}…` : text });
      at += 1;
    }
  }
  return shown;
}
