/**
 * Finds the links in a line of terminal output: members (by name, ID or URL), keys, revisions and log indexes. Pure.
 */

export interface KnownNames {
  /** The host for a member's name, hexadecimal ID or client URL; undefined if no member matches. */
  hostOf(word: string): string | undefined;
  isKey(word: string): boolean;
}

export interface TerminalLink {
  readonly kind: "member" | "key" | "revision" | "index";
  readonly value: string;
  /** Character offsets in the line. `end` is exclusive. */
  readonly start: number;
  readonly end: number;
}

const NUMBERED: readonly (readonly [RegExp, "revision" | "index"])[] = [
  [/\b(?:header_|create_|mod_|compact_)?rev(?:ision)?"?\s*[:=]?\s*(\d{1,15})\b/dgi, "revision"],
  [/\braft[_ ]?(?:applied[_ ]?)?index"?\s*[:=]?\s*(\d{1,15})\b/dgi, "index"],
];
const WORD = /[^\s"'`,;|()[\]{}<>]+/dg;
const LINE_MAX = 4000;

export function linksIn(line: string, known: KnownNames): TerminalLink[] {
  if (line.length > LINE_MAX) return [];
  const found: TerminalLink[] = [];
  for (const [pattern, kind] of NUMBERED) {
    for (const match of line.matchAll(pattern)) {
      const [start, end] = match.indices?.[1] ?? [0, 0];
      if (end > start && Number(match[1]) > 0) found.push({ kind, value: match[1] ?? "", start, end });
    }
  }
  for (const match of line.matchAll(WORD)) {
    const start = match.index;
    const word = match[0].replace(/[:.]+$/, "");
    const end = start + word.length;
    if (word === "" || found.some((one) => one.start < end && start < one.end)) continue;
    const host = known.hostOf(word);
    if (host !== undefined) found.push({ kind: "member", value: host, start, end });
    else if (known.isKey(word)) found.push({ kind: "key", value: word, start, end });
  }
  return found.sort((a, b) => a.start - b.start);
}
