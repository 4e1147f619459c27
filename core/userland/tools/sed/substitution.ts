/** The `s` command. */
import type { Expression } from "../text/expression.ts";
import type { Pattern } from "./pattern.ts";
import type { Replacement } from "./replacement.ts";

export interface Substitution {
  /** undefined: the last regular expression used */
  readonly pattern: Pattern | undefined;
  readonly replacement: Replacement;
  /** the first match to replace, one-based */
  readonly nth: number;
  readonly all: boolean;
  readonly prints: boolean;
  /** changed lines are also written to this file */
  readonly file: string | undefined;
}

/** @returns undefined if nothing was replaced */
export function substituted(
  text: string,
  expression: Expression,
  { replacement, nth, all }: Substitution,
): string | undefined {
  let made = "";
  /** the text before this offset has been copied */
  let taken = 0;
  let count = 0;
  let lastEnd = -1;
  for (let from = 0; from <= text.length;) {
    const found = expression.find(text, from);
    if (found === null) break;
    const start = found.index;
    const end = start + found[0].length;
    from = end > start ? end : end + (text.codePointAt(end)! > 0xffff ? 2 : 1);
    // skip an empty match directly after the previous match
    if (end === start && start === lastEnd) continue;
    lastEnd = end;
    if (++count < nth) continue;
    made += text.slice(taken, start) + replacement.for(found);
    taken = end;
    if (!all) break;
  }
  return count >= nth ? made + text.slice(taken) : undefined;
}
