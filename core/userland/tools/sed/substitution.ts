/** The `s` command. */
import type { Expression } from "../text/expression.ts";
import type { Pattern } from "./pattern.ts";
import type { Replacement } from "./replacement.ts";

export interface Substitution {
  /** undefined: the one that was used last */
  readonly pattern: Pattern | undefined;
  readonly replacement: Replacement;
  /** the first one that is replaced, from 1 */
  readonly nth: number;
  readonly all: boolean;
  readonly prints: boolean;
  /** what was changed goes there, too */
  readonly file: string | undefined;
}

/** @returns undefined: nothing was replaced */
export function substituted(
  text: string,
  expression: Expression,
  { replacement, nth, all }: Substitution,
): string | undefined {
  let made = "";
  /** text before it has been taken over */
  let taken = 0;
  let count = 0;
  let lastEnd = -1;
  for (let from = 0; from <= text.length;) {
    const found = expression.find(text, from);
    if (found === null) break;
    const start = found.index;
    const end = start + found[0].length;
    from = end > start ? end : end + (text.codePointAt(end)! > 0xffff ? 2 : 1);
    // nothing, right behind what was found before, is no match of its own
    if (end === start && start === lastEnd) continue;
    lastEnd = end;
    if (++count < nth) continue;
    made += text.slice(taken, start) + replacement.for(found);
    taken = end;
    if (!all) break;
  }
  return count >= nth ? made + text.slice(taken) : undefined;
}
