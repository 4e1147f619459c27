/** sub, gsub and gensub. */
import { afterCharacter } from "./characters.ts";
import type { Pattern } from "./pattern.ts";

/** Returns the replacement for a match. Groups are computed only if they are referenced. */
type Replacement = (match: string, groups: () => readonly string[]) => string;

/** @param grouped whether `\1` refers to the first group, as in gensub */
export function replacementOf(text: string, grouped: boolean): Replacement {
  if (!/[&\\]/.test(text)) return () => text;
  return (match, groups) =>
    text.replace(/\\([^])|&/g, (whole: string, escaped: string | undefined) => {
      if (escaped === undefined) return match;
      if (escaped === "&" || escaped === "\\") return escaped;
      return grouped && escaped >= "0" && escaped <= "9" ? (groups()[Number(escaped)] ?? "") : whole;
    });
}

interface Substituted {
  readonly text: string;
  readonly count: number;
}

/** @param which the one-based match to replace, or 0 for all */
export function substitute(text: string, pattern: Pattern, replacement: Replacement, which: number): Substituted {
  let out = "";
  let count = 0;
  let copied = 0;
  let lastEnd = -1;
  let seen = 0;
  for (let at = 0; at <= text.length;) {
    const start = pattern.find(text, at);
    if (start < 0) break;
    const { end } = pattern;
    at = end > start ? end : afterCharacter(text, start);
    // an empty match directly after a match is skipped
    if (end === start && start === lastEnd) continue;
    lastEnd = end;
    if (which !== 0 && ++seen !== which) continue;
    out += text.slice(copied, start) + replacement(text.slice(start, end), () => pattern.groups(text, start, end));
    copied = end;
    count++;
    if (which !== 0) break;
  }
  return count === 0 ? { text, count } : { text: out + text.slice(copied), count };
}
