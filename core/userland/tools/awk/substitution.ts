/** sub, gsub and gensub. */
import { afterCharacter } from "./characters.ts";
import type { Pattern } from "./pattern.ts";

/** Gives what stands for a match; groups are asked for only where they are named. */
type Replacement = (match: string, groups: () => readonly string[]) => string;

/** @param grouped whether `\1` is what the first group holds, as in gensub */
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

/** @param which the match to replace, from 1; 0: all */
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
    // nothing matches right behind a match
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
