/** Computes a line diff and selects the lines to display. */
import { diffArrays } from "diff";

export interface DiffLine {
  readonly kind: "same" | "gone" | "new";
  readonly text: string;
}

/** A run of omitted lines: unchanged, or beyond the display limit. */
export interface DiffGap {
  readonly kind: "unchanged" | "more";
  readonly lines: number;
}

/** The maximum edit distance. The running time grows with its square. */
const EDITS_MAX = 1200;
/** Unchanged lines around a change. */
const CONTEXT = 3;
const SHOWN_MAX = 400;
/** A unified diff has a pane to itself, and may be of a whole object. */
const UNIFIED_MAX = 5000;
const LINE_CHARS = 2000;

const linesIn = (text: string): string[] => (text === "" ? [] : text.split("\n"));
const shortened = (line: string): string => (line.length > LINE_CHARS ? `${line.slice(0, LINE_CHARS)}…` : line);
const of =
  (kind: DiffLine["kind"]) =>
  (text: string): DiffLine => ({ kind, text });

/** Above the maximum edit distance, all old lines count as removed and all new lines as added. */
export function diffLines(before: string, after: string): DiffLine[] {
  const [a, b] = [linesIn(before), linesIn(after)];
  const parts = diffArrays(a, b, { maxEditLength: EDITS_MAX });
  if (parts === undefined) return [...a.map(of("gone")), ...b.map(of("new"))];
  return parts.flatMap(({ value, added, removed }) => value.map(of(added ? "new" : removed ? "gone" : "same")));
}

/** The changed lines with their context, limited in number and length. */
export function visibleDiffLines(lines: readonly DiffLine[]): (DiffLine | DiffGap)[] {
  const near = new Uint8Array(lines.length);
  for (const [at, line] of lines.entries())
    if (line.kind !== "same") near.fill(1, Math.max(0, at - CONTEXT), at + CONTEXT + 1);
  const shown: (DiffLine | DiffGap)[] = [];
  for (let at = 0; at < lines.length;) {
    if (shown.length >= SHOWN_MAX) return [...shown, { kind: "more", lines: lines.length - at }];
    let end = at;
    while (end < lines.length && near[end] === 0) end += 1;
    // A marker for one omitted line would take as much space as the line.
    if (end - at > 1) {
      shown.push({ kind: "unchanged", lines: end - at });
      at = end;
    } else {
      const { kind, text } = lines[at]!;
      shown.push({ kind, text: shortened(text) });
      at += 1;
    }
  }
  return shown;
}

/** The lines of a unified diff of one file, with a gap before each hunk. */
export function unifiedDiffLines(diff: string): (DiffLine | DiffGap)[] {
  const shown: (DiffLine | DiffGap)[] = [];
  const lines = diff.replace(/\n$/, "").split("\n");
  /** The old file's next line; 0 in the header. */
  let next = 0;
  for (const [at, line] of lines.entries()) {
    if (shown.length >= UNIFIED_MAX) return [...shown, { kind: "more", lines: lines.length - at }];
    const hunk = /^@@ -(\d+)/.exec(line);
    if (hunk !== null) {
      const skipped = Number(hunk[1]) - Math.max(1, next);
      if (skipped > 0) shown.push({ kind: "unchanged", lines: skipped });
      next = Math.max(1, Number(hunk[1]));
    } else if (next > 0 && !line.startsWith("\\")) {
      const kind = line.startsWith("+") ? "new" : line.startsWith("-") ? "gone" : "same";
      shown.push({ kind, text: shortened(line.slice(1)) });
      if (kind !== "new") next += 1;
    }
  }
  return shown;
}
